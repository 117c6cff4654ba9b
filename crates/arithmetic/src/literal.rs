//! Reads one number with its units: `1.5 s`, `90%`, `15M tokens/min`, `$0.023/GB/month`.

use crate::mistake::{Mistake, quoted};
use crate::quantity::{Dimension, Notation, Quantity, too_high_a_power};
use crate::vocabulary::{self, Currency, Measure};

/// Whether a number begins here, perhaps behind a currency.
pub(crate) fn begins_literal(rest: &str) -> bool {
    let number = leading_currency(rest).map_or(rest, |(_, length)| &rest[length..]);
    number.strip_prefix('.').unwrap_or(number).starts_with(|c: char| c.is_ascii_digit())
}

/// `$` or `CHF ` in front of a number, with its length in bytes.
fn leading_currency(rest: &str) -> Option<(&'static Currency, usize)> {
    let first = rest.chars().next()?;
    let (currency, behind) = match vocabulary::currency_of_sign(first) {
        Some(currency) => (currency, &rest[first.len_utf8()..]),
        None => (vocabulary::currency(rest.get(..3)?)?, rest[3..].strip_prefix(' ')?),
    };
    Some((currency, rest.len() - behind.trim_start().len()))
}

/// The quantity that begins at a byte, and the byte behind it.
pub(crate) fn literal(text: &str, start: usize) -> Result<(Quantity, usize), Mistake> {
    let notation = Notation { is_stated: true, ..Notation::default() };
    let mut reader = Reader { text, at: start, size: 1.0, dimension: Dimension::NUMBER, notation };
    if let Some((currency, length)) = leading_currency(&text[start..]) {
        reader.money(currency);
        reader.at += length;
    }
    reader.number()?;
    let end_of_number = reader.at;
    reader.factor();
    reader.unit()?;
    while reader.denominator()? {}

    let Reader { at, size, dimension, notation, .. } = reader;
    if !size.is_finite() {
        return Err(Mistake::new(start, quoted(&text[start..at]), "a smaller number"));
    }
    let is_bare_zero = size == 0.0 && at == end_of_number && dimension == Dimension::NUMBER;
    Ok((Quantity { size, dimension: if is_bare_zero { None } else { Some(dimension) }, notation }, at))
}

struct Reader<'t> {
    text: &'t str,
    at: usize,
    size: f64,
    dimension: Dimension,
    notation: Notation,
}

fn digits(text: &str) -> usize {
    text.bytes().take_while(u8::is_ascii_digit).count()
}

impl<'t> Reader<'t> {
    fn rest(&self) -> &'t str {
        &self.text[self.at..]
    }

    fn take_digits(&mut self, number: &mut String) {
        loop {
            let length = digits(self.rest());
            number.push_str(&self.rest()[..length]);
            self.at += length;
            if length == 0 || !self.rest().starts_with('_') || digits(&self.rest()[1..]) == 0 {
                return;
            }
            self.at += 1;
        }
    }

    fn number(&mut self) -> Result<(), Mistake> {
        let start = self.at;
        let mut number = String::new();
        self.take_digits(&mut number);
        if (1..=3).contains(&number.len()) && !number.starts_with('0') {
            while let Some(group) = self.rest().strip_prefix([',', ' ', '\'', '\u{a0}', '\u{202f}', '\u{2009}'])
                && digits(group) == 3
            {
                number.push_str(&group[..3]);
                self.at = self.text.len() - group.len() + 3;
            }
        }
        if self.rest().starts_with('.') && digits(&self.rest()[1..]) > 0 {
            number.push('.');
            self.at += 1;
            self.take_digits(&mut number);
        }
        if let Some(decimals) = self.rest().strip_prefix([',', '.'])
            && digits(decimals) > 0
        {
            let written = &self.text[start..self.at + 1 + digits(decimals)];
            let mistake = Mistake::new(start, quoted(written), "a number with at most one decimal point");
            if number.contains('.') {
                return Err(mistake.help("write thousands without a point, as in `1200.5` or `1,200.5`"));
            }
            let meant = format!("{number}.{}", &decimals[..digits(decimals)]);
            return Err(mistake.help(format!(
                "write `{meant}` in place of a decimal comma, or a space behind the comma between two values"
            )));
        }
        self.refuse_point_for_thousands(start)?;
        if let Some(signed) = self.rest().strip_prefix(['e', 'E']) {
            let exponent = signed.strip_prefix(['+', '-']).unwrap_or(signed);
            if digits(exponent) > 0 {
                let length = self.rest().len() - exponent.len() + digits(exponent);
                number.push_str(&self.rest()[..length]);
                self.at += length;
            }
        }
        self.size = number.parse().map_err(|_| Mistake::new(start, quoted(&number), "a number"))?;
        Ok(())
    }

    /// `9.000` is nine thousand in many countries. A share or a time such as `1.250 s` is rarely meant that way.
    fn refuse_point_for_thousands(&self, start: usize) -> Result<(), Mistake> {
        let written = &self.text[start..self.at];
        let Some((whole, decimals)) = written.split_once('.') else { return Ok(()) };
        let is_padded =
            (1..=3).contains(&whole.len()) && !whole.starts_with('0') && decimals.len() == 3 && decimals.ends_with('0');
        let is_share = self.rest().trim_start().starts_with('%');
        let unit = self.word_from(self.at).and_then(|(word, _)| vocabulary::time(word));
        let has_exponent =
            self.rest().strip_prefix(['e', 'E']).is_some_and(|next| digits(next.trim_start_matches(['+', '-'])) > 0);
        if !is_padded || is_share || has_exponent || unit.is_some_and(|unit| unit.size >= 1.0) {
            return Ok(());
        }
        let decimal = written.trim_end_matches('0').trim_end_matches('.');
        let mistake = Mistake::new(start, quoted(written), "a number with one meaning");
        Err(mistake.help(format!("write `{whole}{decimals}` or `{decimal}`")))
    }

    /// The letters behind a byte and any spaces, with the byte at which they end. The start of a name or of a function
    /// is no such word.
    fn word_from(&self, from: usize) -> Option<(&'t str, usize)> {
        let rest = self.text[from..].trim_start();
        let (word, behind) = rest.split_at(rest.find(|c: char| !c.is_alphabetic()).unwrap_or(rest.len()));
        let goes_on = behind.strip_prefix(['.', '-']).is_some_and(|next| next.starts_with(char::is_alphabetic));
        let is_name = goes_on || behind.starts_with(|c: char| c == '_' || c.is_ascii_digit());
        if word.is_empty() || is_name || behind.trim_start().starts_with('(') || word.eq_ignore_ascii_case("x") {
            return None;
        }
        Some((word, self.text.len() - behind.len()))
    }

    fn factor(&mut self) {
        let spaces = self.rest().len() - self.rest().trim_start().len();
        if self.rest()[spaces..].starts_with('%') && self.dimension == Dimension::NUMBER {
            self.size /= 100.0;
            self.notation.is_share = true;
            self.at += spaces + 1;
            return;
        }
        let Some((word, end)) = self.word_from(self.at) else { return };
        if let Some(factor) = vocabulary::factor(word) {
            self.size *= factor;
            self.at = end;
        } else if let Some((prefix, unit)) = word.split_at_checked(1)
            && let Some(factor) = vocabulary::factor(prefix)
            && matches!(vocabulary::rate(unit), Some((None, _)))
        {
            // As in "12 krps".
            self.size *= factor;
            self.at = end - unit.len();
        }
    }

    fn unit(&mut self) -> Result<(), Mistake> {
        if self.dimension != Dimension::NUMBER || self.notation.is_share {
            return Ok(());
        }
        let behind_spaces = self.rest().trim_start();
        if let Some(sign) = behind_spaces.chars().next()
            && let Some(currency) = vocabulary::currency_of_sign(sign)
        {
            self.money(currency);
            self.at = self.text.len() - behind_spaces.len() + sign.len_utf8();
            return Ok(());
        }
        let Some((word, end)) = self.word_from(self.at) else { return Ok(()) };
        if word.eq_ignore_ascii_case("per") || word == "a" {
            return Ok(());
        }
        unambiguous(word, end)?;
        if word == "B" && end == self.at + 1 && self.size.fract() != 0.0 {
            let mistake = Mistake::new(self.at, "`B`", "a unit with one meaning");
            return Err(mistake.help("write `billion`, or a space before `B` for bytes"));
        }
        if let Some(measure) = vocabulary::time(word) {
            self.time(measure, 1);
        } else if let Some(measure) = vocabulary::data(word) {
            self.data(measure, 1);
        } else if let Some((amount, period)) = vocabulary::rate(word) {
            if let Some(measure) = amount {
                self.data(measure, 1);
            }
            self.time(period, -1);
        } else if let Some(currency) = vocabulary::currency(word) {
            self.money(currency);
        } else {
            self.notation.label = Some(word.into());
        }
        self.at = end;
        Ok(())
    }

    /// Takes `/h`, `/GB` or `per day`, and says whether there was one. A slash between spaces divides, as any other does.
    fn denominator(&mut self) -> Result<bool, Mistake> {
        let from = match self.word_from(self.at) {
            Some((word, end)) if word.eq_ignore_ascii_case("per") || word == "a" => end,
            _ if self.rest().strip_prefix('/').is_some_and(|next| next.starts_with(char::is_alphabetic)) => self.at + 1,
            _ => return Ok(false),
        };
        let Some((word, end)) = self.word_from(from) else { return Ok(false) };
        // A single letter may be the name of a value.
        if word.len() > 1 {
            unambiguous(word, end)?;
        }
        if let Some(measure) = vocabulary::period(word) {
            self.time(measure, -1);
        } else if let Some(measure) = vocabulary::data(word)
            && word != "b"
            && !word.ends_with('s')
        {
            self.data(measure, -1);
        } else {
            return Ok(false);
        }
        if !self.dimension.is_plausible() {
            return Err(too_high_a_power(self.at));
        }
        self.at = end;
        Ok(true)
    }

    fn time(&mut self, measure: &'static Measure, power: i32) {
        self.size = if power > 0 { self.size * measure.size } else { self.size / measure.size };
        self.dimension.time += power;
        self.notation.time = Some(measure);
    }

    fn data(&mut self, measure: &'static Measure, power: i32) {
        self.size = if power > 0 { self.size * measure.size } else { self.size / measure.size };
        self.dimension.bytes += power;
        self.notation.bytes = Some(measure);
    }

    fn money(&mut self, currency: &'static Currency) {
        self.dimension.money = 1;
        self.notation.currency = Some(currency);
    }
}

fn unambiguous(word: &str, end: usize) -> Result<(), Mistake> {
    match vocabulary::ambiguity(word) {
        Some(help) => Err(Mistake::new(end - word.len(), quoted(word), "a unit with one meaning").help(help)),
        None => Ok(()),
    }
}
