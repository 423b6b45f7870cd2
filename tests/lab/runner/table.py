"""The results as a Markdown table, with totals."""


def render(rows):
    lines = ['| fault | network | root causes | diagnosis | confidence | applied | healed by that | quiet after |', '|---' * 8 + '|']
    played = {name: row for name, row in sorted(rows.items()) if 'skipped' not in row}
    for name, row in played.items():
        cells = [name, row['network'], ' '.join(row['roots']) or '-', row['diagnosis'], row.get('confidence') or '-',
                 row['applied'] or '-', {True: 'yes', False: 'no', None: '-'}[row['healed']], quiet(row)]
        lines.append('| ' + ' | '.join(cells) + ' |')
    count = lambda holds: sum(1 for row in played.values() if holds(row))
    lines += ['', f"Of {len(played)}: {count(lambda row: row['diagnosis'] == 'right')} diagnosed right, "
                  f"{count(lambda row: row['healed'])} healed by what the program said, "
                  f"{count(lambda row: row.get('quiet_after') is not None)} quiet afterwards."]
    lines += [f"Skipped {name}: {row['skipped']}." for name, row in sorted(rows.items()) if 'skipped' in row]
    return '\n'.join(lines)


def quiet(row):
    if 'left' in row:
        return f"did not recover: {row['left']}"
    alarms = f" ({', '.join(row['alarms'])})" if row['alarms'] else ''
    return ('never' if row['quiet_after'] is None else f"{row['quiet_after']} s") + alarms
