package io.faultline.advisor.drools;

/// A fact of a later model, which is declared in another package and describes itself.
public non-sealed interface DescribedFact extends Fact {}
