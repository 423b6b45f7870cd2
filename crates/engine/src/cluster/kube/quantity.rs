//! Kubernetes' quantities of memory.

use serde_json::Value;

pub(crate) const MIB: f64 = 1_048_576.0;

/// As written in the object, with its unit.
pub fn text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// A Kubernetes quantity: bytes of memory, or cores.
pub fn bytes(quantity: &str) -> Option<f64> {
    let at = quantity.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(quantity.len());
    let (number, unit) = quantity.split_at(at);
    let factor = match unit {
        "" => 1.0,
        "m" => 1e-3,
        "k" => 1e3,
        "M" => 1e6,
        "G" => 1e9,
        "T" => 1e12,
        "Ki" => 1024.0,
        "Mi" => MIB,
        "Gi" => 1_073_741_824.0,
        "Ti" => 1_099_511_627_776.0,
        "Pi" => 1024.0 * 1_099_511_627_776.0,
        "Ei" => MIB * 1_099_511_627_776.0,
        "P" => 1e15,
        "E" => 1e18,
        _ if unit.starts_with(['e', 'E']) => return quantity.parse().ok(),
        _ => return None,
    };
    number.parse::<f64>().ok().map(|number| number * factor)
}

/// `10Gi` becomes `20Gi`.
pub(crate) fn doubled(size: &str) -> Option<String> {
    let (number, unit) = size.split_at(size.find(|c: char| !c.is_ascii_digit()).unwrap_or(size.len()));
    let is_whole = unit.chars().all(|c| c.is_ascii_alphabetic());
    Some(format!("{}{unit}", number.parse::<u64>().ok().filter(|_| is_whole)?.checked_mul(2)?))
}

#[cfg(test)]
mod tests {
    use super::{bytes, doubled};

    #[test]
    fn a_size_is_doubled_in_its_own_unit() {
        assert_eq!(doubled("10Gi").as_deref(), Some("20Gi"));
        assert_eq!(doubled("1.5Ti"), None);
    }

    #[test]
    fn quantities_are_read() {
        for (quantity, expected) in
            [("50Mi", 52_428_800.0), ("2G", 2e9), ("1.5Gi", 1_610_612_736.0), ("1000", 1000.0), ("250m", 0.25)]
        {
            assert_eq!(bytes(quantity), Some(expected), "{quantity}");
        }
        assert_eq!(bytes("much"), None);
    }
}
