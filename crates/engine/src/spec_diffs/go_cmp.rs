//! Parses a diff of go-cmp into its two values. The format is not stable, so anything unexpected is no value at all.

use serde_json::Value;

use crate::redact::REDACTED;

const DEPTH: usize = 32;
const ELIDED_ITEMS: usize = 4096;

/// A Go value, as far as it was printed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Go {
    /// `nil` and `{}` are null.
    Scalar(Value),
    Struct(Members),
    Map(Members),
    List(Vec<Go>),
    /// Shortened, redacted, or printed by a `String` method. It has the mark of its line, so it equals only what is unchanged.
    Cut(char),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Members {
    printed: Vec<(String, Go)>,
    /// False if some that both sides share were left out.
    is_whole: bool,
}

pub(crate) const NIL: &Go = &Go::Scalar(Value::Null);

/// The old and the new value. Each line begins with a space, `-` or `+`.
pub(crate) fn parse(lines: &[&str]) -> Option<[Go; 2]> {
    let side = |other: char| {
        let mut tokens = Vec::new();
        for line in lines.iter().filter(|it| !it.starts_with(other)) {
            tokenize(line, &mut tokens)?;
        }
        value(&mut &tokens[..], 0)
    };
    Some([side('+')?, side('-')?])
}

#[derive(Clone, Debug, PartialEq)]
enum Token {
    /// A type, a field, a number or a keyword.
    Word(String),
    Text(String),
    Sign(char),
    Ellipsis,
    /// `... // 3 identical fields`
    Identical(usize),
}

/// Each token with the mark of its line.
type Tokens<'t> = &'t [(char, Token)];

fn tokenize(line: &str, tokens: &mut Vec<(char, Token)>) -> Option<()> {
    let mark = line.chars().next().filter(|it| "+-".contains(*it)).unwrap_or(' ');
    let mut rest = line.strip_prefix(mark).unwrap_or(line).trim_start();
    while let Some(first) = rest.chars().next() {
        let (token, length) = match first {
            '.' if rest.starts_with("... //") => match rest.split(' ').collect::<Vec<_>>()[2..] {
                [count, "identical", _] => (Token::Identical(count.parse().ok()?), rest.len()),
                _ => (Token::Ellipsis, rest.len()),
            },
            '.' if rest.starts_with("...") => (Token::Ellipsis, 3),
            '"' => {
                let mut texts = serde_json::Deserializer::from_str(rest).into_iter();
                (Token::Text(texts.next()?.ok()?), texts.byte_offset())
            }
            '`' => rest[1..].split_once('`').map(|(text, _)| (Token::Text(text.to_owned()), text.len() + 2))?,
            '{' | '}' | '(' | ')' | ',' | ':' | '&' => (Token::Sign(first), 1),
            _ => {
                let end = rest.find(|c: char| c.is_whitespace() || "{}(),:\"`".contains(c)).unwrap_or(rest.len());
                (Token::Word(rest[..end].to_owned()), end)
            }
        };
        tokens.push((mark, token));
        rest = rest[length..].trim_start();
    }
    Some(())
}

fn skip(tokens: &mut Tokens<'_>, token: &Token) -> bool {
    tokens.first().is_some_and(|(_, it)| it == token) && tokens.split_off_first().is_some()
}

fn value(tokens: &mut Tokens<'_>, depth: usize) -> Option<Go> {
    let (mark, token) = tokens.split_off_first().filter(|_| depth < DEPTH)?;
    let inner = |tokens: &mut Tokens<'_>| value(tokens, depth + 1);
    Some(match (token, tokens.first().map(|(_, it)| it)) {
        (Token::Sign('&'), _) | (Token::Word(_), Some(Token::Sign('{'))) => inner(tokens)?,
        (Token::Sign('{'), _) => composite(tokens, depth)?,
        (Token::Text(text), _) if skip(tokens, &Token::Ellipsis) || text.contains(REDACTED) => Go::Cut(*mark),
        (Token::Text(text), _) => Go::Scalar(text.as_str().into()),
        (Token::Word(_), Some(Token::Text(_))) => inner(tokens).and(Some(Go::Cut(*mark)))?,
        // A conversion, or `strings.Join({…}, "")` around the pieces of a long string.
        (Token::Word(_), Some(Token::Sign('('))) => {
            tokens.split_off_first();
            let mut argument = inner(tokens)?;
            if skip(tokens, &Token::Sign(',')) {
                argument = joined(argument, &inner(tokens)?);
            }
            skip(tokens, &Token::Sign(')')).then_some(argument)?
        }
        (Token::Word(word), _) if word == "nil" => NIL.clone(),
        (Token::Word(word), _) => serde_json::from_str(word).map_or(Go::Cut(*mark), Go::Scalar),
        _ => return None,
    })
}

/// The pieces stay a list if one is missing.
fn joined(pieces: Go, separator: &Go) -> Go {
    let Go::List(all) = &pieces else { return pieces };
    let texts: Option<Vec<&str>> = all.iter().map(|it| it.scalar()?.as_str()).collect();
    let text = texts.zip(separator.scalar().and_then(Value::as_str)).map(|(texts, separator)| texts.join(separator));
    text.map_or(pieces, |it| Go::Scalar(it.into()))
}

/// What follows an opening brace.
fn composite(tokens: &mut Tokens<'_>, depth: usize) -> Option<Go> {
    let (mut fields, mut entries, mut items, mut cut) = (Vec::new(), Vec::new(), Vec::new(), None);
    while !skip(tokens, &Token::Sign('}')) {
        match *tokens {
            [(mark, Token::Ellipsis), rest @ ..] => (*tokens, cut) = (rest, Some(Go::Cut(*mark))),
            [(_, Token::Identical(count)), rest @ ..] if items.len().saturating_add(*count) <= ELIDED_ITEMS => {
                *tokens = rest;
                items.extend(std::iter::repeat_n(Go::Cut(' '), *count));
            }
            [(_, Token::Word(name)), (_, Token::Sign(':')), rest @ ..] => {
                *tokens = rest;
                fields.push((name.clone(), value(tokens, depth + 1)?));
            }
            [(_, Token::Text(key)), (_, Token::Sign(':')), rest @ ..]
            | [(_, Token::Word(_)), (_, Token::Text(key)), (_, Token::Sign(':')), rest @ ..] => {
                *tokens = rest;
                entries.push((key.clone(), value(tokens, depth + 1)?));
            }
            _ => items.push(value(tokens, depth + 1)?),
        }
        skip(tokens, &Token::Sign(','));
    }
    Some(match cut {
        Some(cut) => cut,
        None if !fields.is_empty() => Go::Struct(Members { printed: fields, is_whole: items.is_empty() }),
        None if !entries.is_empty() => Go::Map(Members { printed: entries, is_whole: items.is_empty() }),
        None if !items.is_empty() => Go::List(items),
        None => NIL.clone(),
    })
}

impl Go {
    pub fn scalar(&self) -> Option<&Value> {
        if let Self::Scalar(value) = self { Some(value) } else { None }
    }

    /// The fields of a struct, or the entries of a map.
    pub fn members(&self) -> &[(String, Self)] {
        if let Self::Struct(members) | Self::Map(members) = self { &members.printed } else { &[] }
    }

    /// Whether it is a struct or a map of which members were left out.
    pub fn is_partial(&self) -> bool {
        matches!(self, Self::Struct(members) | Self::Map(members) if !members.is_whole)
    }

    /// A member that is not printed is zero.
    pub fn member(&self, name: &str) -> &Self {
        self.members().iter().find(|(it, _)| it == name).map_or(NIL, |(_, value)| value)
    }
}
