package io.faultline.ui.manual;

import io.faultline.advisor.RuleCard;
import io.faultline.advisor.library.RuleLibrary;
import io.faultline.lab.Lab;
import io.faultline.lab.reader.LabLibrary;
import io.faultline.ui.glossary.Glossary;
import io.faultline.ui.rules.RuleLinks;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Something that the search can find: a section of the manual, a glossary term or a shipped lab.
///
/// @param place where it is, such as "Teach › Exams"
/// @param names its heading, followed by the other names of a glossary term
/// @param pageTitle the title of a section's page; otherwise words for its kind and subject
/// @param pageDescription what the index says about a section's page
record SearchDocument(
        Kind kind,
        String address,
        String place,
        List<String> names,
        String pageTitle,
        String pageDescription,
        List<String> passages) {

    /// A beginner knows the purpose of these features, but not yet their names.
    private static final Pattern SITE_RECOVERY = Pattern.compile("Hyper-V Replica|Storage Replica|Site Recovery");

    enum Kind {
        GUIDE,
        DEFINITION,
        LAB,
        CMDLET,
        AUTHORING,
        RULE,
        UPGRADE_NOTES
    }

    String heading() {
        return names.getFirst();
    }

    static List<SearchDocument> collect(Manual manual) {
        List<SearchDocument> documents = new ArrayList<>();
        for (ManualPage page : manual.pages()) {
            manual.findEntry(page.address())
                    .ifPresent(entry -> page.sections().forEach(section -> documents.add(of(entry, page, section))));
        }
        Glossary.SHIPPED.terms().forEach(term -> documents.add(of(term)));
        LabLibrary labs = LabLibrary.shipped();
        labs.offered().forEach(id -> documents.add(of(labs.lab(id))));
        RuleLibrary.shipped().cards().forEach(card -> documents.add(of(card)));
        return documents;
    }

    private static SearchDocument of(Manual.IndexEntry entry, ManualPage page, ManualPage.Section section) {
        return new SearchDocument(
                kindOf(entry),
                page.address() + (section.level() == 1 ? "" : "#" + section.id()),
                entry.part() + " › " + entry.label(),
                List.of(section.heading()),
                page.title() + " " + entry.label(),
                entry.description(),
                section.passages());
    }

    private static SearchDocument of(Glossary.Term term) {
        return new SearchDocument(
                Kind.DEFINITION,
                "/glossary",
                "Glossary",
                Glossary.SHIPPED.namesOf(term),
                "Glossary",
                "",
                List.of(term.definition()));
    }

    private static SearchDocument of(RuleCard card) {
        return new SearchDocument(
                Kind.RULE,
                RuleLinks.address(card.id()),
                "Rule catalog › " + card.id(),
                List.of(card.title(), card.id()),
                "Rule",
                "",
                List.of(card.synopsis()));
    }

    /// Takes only the title and the summary, which the catalog also shows while an exam withholds the lab.
    private static SearchDocument of(Lab lab) {
        var variant = lab.variant(1);
        return new SearchDocument(
                Kind.LAB,
                "/?lab=" + lab.id(),
                "Lab",
                List.of(variant.text(lab.title())),
                SITE_RECOVERY.matcher(lab.title()).find() ? "Lab: replicate VMs to a second site" : "Lab",
                "",
                List.of(variant.text(lab.about())));
    }

    private static Kind kindOf(Manual.IndexEntry entry) {
        if (entry.address().equals("/help/cmdlets")) {
            return Kind.CMDLET;
        }
        if (entry.part().equals("Extend") || entry.address().equals("/help/scenario-keys")) {
            return Kind.AUTHORING;
        }
        return entry.address().equals("/help/upgrade") ? Kind.UPGRADE_NOTES : Kind.GUIDE;
    }
}
