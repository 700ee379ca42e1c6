package io.faultline.planning.result.bill;

import java.util.List;

/// Everything that must be bought for a design, by site and kind, and what a buyer must know about it.
public record Bill(List<BillLine> lines, List<PurchaseNote> notes) {

    /// Returns the notes of the given kinds, in the order of the bill.
    public List<PurchaseNote> notes(PurchaseNote.Kind... kinds) {
        return notes.stream()
                .filter(note -> List.of(kinds).contains(note.kind()))
                .toList();
    }
}
