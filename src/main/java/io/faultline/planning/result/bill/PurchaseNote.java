package io.faultline.planning.result.bill;

/// A remark on a bill as a whole.
///
/// @param summary the same in one short line
public record PurchaseNote(Kind kind, String summary, String text) {

    /// All kinds but `QUOTE` are conditions of the design.
    public enum Kind {
        /// What the ordered hosts must have.
        HOSTS,
        /// What to reconsider before hosts are ordered. No verdict depends on it.
        HOST_ADVICE,
        /// What the owned equipment must provide.
        EQUIPMENT,
        /// What to prepare at a site. No verdict depends on it.
        PREPARATION,
        /// What a vendor's quote adds.
        QUOTE
    }
}
