//! The shapes that a product offers, from its record in the catalogue.

use super::shapes::{Shape, Spread, named};
use crate::collect::CollectVec;
use crate::model::brief::catalogue::{Design, Product};
use crate::model::brief::{Brief, StoreProduct, Value};

/// A shape as one product builds it.
#[derive(Debug, Clone)]
pub(super) struct Offer {
    pub shape: &'static Shape,
    pub design: &'static Design,
    /// A further condition; it follows "only if".
    pub condition: &'static str,
    /// The longest round trip between its replicas, ms.
    pub longest_ms: f64,
}

#[derive(Debug, Clone)]
pub(super) struct Family {
    pub record: &'static Product,
    /// The provider that it is bound to.
    pub provider: Option<&'static str>,
    pub offers: Vec<Offer>,
}

impl Family {
    /// `None` for a product without designs.
    pub fn of(product: StoreProduct) -> Option<Self> {
        let record = product.records().find(|record| !record.designs.is_empty())?;
        let offers = |design: &'static Design| {
            design.shapes.iter().filter_map(move |name| Some(Offer::new(named(name)?, design)))
        };
        let provider = record.provider.as_deref().filter(|provider| *provider != "any");
        Some(Self { record, provider, offers: record.designs.iter().flat_map(offers).collect_vec() })
    }

    /// The usual name of each product that can be planned.
    pub fn names() -> Vec<&'static str> {
        let is_usual =
            |product: &&StoreProduct| product.record().names[0].0 == **product && Self::of(**product).is_some();
        StoreProduct::ALL.iter().filter(is_usual).map(|product| product.word()).collect_vec()
    }

    /// The settings of the product for the values that were judged.
    pub fn settings(&self, judged: &Brief, dataset: &str) -> String {
        crate::model::brief::catalogue::product_words(&self.record.setup, judged, dataset).join(", ")
    }
}

impl Offer {
    fn new(shape: &'static Shape, design: &'static Design) -> Self {
        let condition = match shape.spread {
            Spread::Homes => "the users of each tenant are in one region, and no transaction spans two homes",
            _ => &design.condition,
        };
        Self {
            shape,
            design,
            condition,
            longest_ms: design.longest_round_trip.map_or(f64::INFINITY, |most| most.0.get()),
        }
    }

    /// Its settings by their paths below the replication.
    pub fn fields(&self) -> impl Iterator<Item = (&'static str, Value)> {
        self.design.replication.iter().map(|(path, value)| (path.as_str(), value.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_shape_of_the_catalogue_exists() {
        let designs = StoreProduct::ALL.iter().flat_map(|product| &product.record().designs);
        designs.flat_map(|design| &design.shapes).for_each(|name| assert!(named(name).is_some(), "{name}"));
    }
}
