//! An input of a number, a finding or a claim.

use serde::Serialize;

use super::list::truncated;
use crate::evaluation::numbers;
use crate::model::system::Origin;

#[derive(Serialize)]
pub(crate) struct Input {
    path: String,
    origin: &'static str,
    value: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    product: Option<Product>,
}

/// The product whose default an input is.
#[derive(Serialize)]
struct Product {
    name: String,
    source: &'static str,
}

impl Input {
    pub fn new(input: &numbers::Input) -> Self {
        let product = match input.origin {
            Origin::Product(product) => Some(Product { name: product.name(), source: product.source() }),
            _ => None,
        };
        Self { path: input.at.to_string(), origin: input.origin.word(), value: input.shown.to_string(), product }
    }
}

/// The keys `inputs` and `inputs_omitted`, to be flattened into their owner.
#[derive(Serialize)]
pub(super) struct InputList {
    inputs: Vec<Input>,
    #[serde(skip_serializing_if = "Option::is_none")]
    inputs_omitted: Option<usize>,
}

impl InputList {
    pub fn new<'a>(inputs: impl IntoIterator<Item = &'a numbers::Input>) -> Self {
        let (inputs, inputs_omitted) = truncated(inputs, Input::new);
        Self { inputs, inputs_omitted }
    }
}
