package io.faultline.audit;

import tools.jackson.databind.JsonNode;

/// The product, as far as the audit sees it.
public interface Product {
    /// Returns the JSON of `advise --prove`. The audit reads only `blueprint` of each proof, and none of its runs.
    JsonNode advise(Customer customer);

    /// Returns the JSON of `what-if recovery --scenario` for a customer without an inventory.
    JsonNode recovery(Customer customer);
}
