//! What `top` and the checks make of samples of latency and space.

pub mod latency;
pub mod owners;
pub mod space;

/// `1.5 GiB`
pub fn size(bytes: f64) -> String {
    const UNITS: [&str; 6] = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
    let power = (1..UNITS.len()).rfind(|&it| bytes >= 1024f64.powi(it as i32)).unwrap_or(0);
    let number = bytes.max(0.0).abs() / 1024f64.powi(power as i32);
    format!("{number:.*} {}", usize::from(power > 0 && number < 10.0), UNITS[power])
}
