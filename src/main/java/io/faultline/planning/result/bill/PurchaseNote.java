package io.faultline.planning.result.bill;

/// A remark on a bill as a whole.
///
/// @param summary the same in one short line
public record PurchaseNote(Kind kind, String summary, String text) {

    /// All kinds but `QUOTE` are conditions of the design.
    public enum Kind {
        /// What to reconsider before hosts are ordered.
        HOSTS,
        /// What the owned equipment must provide.
        EQUIPMENT,
        /// What a vendor's quote adds.
        QUOTE
    }
}
