//! Documented behaviour of external services that a brief calls by their name.

use super::facts::ServiceView;

pub(super) const HOUR_MS: f64 = 3_600_000.0;

#[derive(Debug)]
pub(crate) struct Provider {
    pub title: &'static str,
    /// The time for which it remembers an idempotency key at least, ms.
    pub keys_ms: Option<f64>,
    /// The time for which it repeats a webhook that fails, ms.
    pub webhooks_ms: Option<f64>,
}

/// `reference/products.md` lists the sources.
static PROVIDERS: &[Provider] = &[
    Provider { title: "Stripe", keys_ms: Some(24.0 * HOUR_MS), webhooks_ms: Some(72.0 * HOUR_MS) },
    Provider { title: "Adyen", keys_ms: Some(7.0 * 24.0 * HOUR_MS), webhooks_ms: None },
];

impl ServiceView<'_> {
    /// The provider that a word in the name of an external service names, as in `stripe` or `stripe-api`.
    pub(crate) fn provider(&self) -> Option<&'static Provider> {
        let is_named =
            |provider: &&Provider| self.id.split(['-', '_']).any(|word| word.eq_ignore_ascii_case(provider.title));
        PROVIDERS.iter().find(is_named).filter(|_| self.is_external())
    }
}
