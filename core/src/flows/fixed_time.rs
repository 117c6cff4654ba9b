//! Times of the calendar, as microseconds since 1970 in UTC.

use jiff::Timestamp;
use jiff::civil::DateTime;
use jiff::tz::Offset;

/// `None` for another offset than that of UTC, which counts in some types of column and not in others.
pub fn parse(text: &str) -> Option<i64> {
    let local = ["Z", "+00", "+0000", "+00:00", " UTC"].iter().find_map(|zone| text.strip_suffix(zone)).unwrap_or(text);
    let time: DateTime = local.parse().ok().filter(|_| !local.contains('+') && local.matches('-').count() == 2)?;
    Offset::UTC.to_timestamp(time).ok().map(Timestamp::as_microsecond)
}

/// `None` beyond the year 9999.
pub fn shifted(time: i64, ms: i64) -> Option<i64> {
    Some(time + 1_000 * ms).filter(|&moved| Timestamp::from_microsecond(moved).is_ok())
}

/// As PostgreSQL prints a `timestamp`.
pub fn print(time: i64) -> String {
    Timestamp::from_microsecond(time).map(|time| time.strftime("%F %T%.f").to_string()).unwrap_or_default()
}
