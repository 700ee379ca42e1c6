package io.faultline.course.roster;

import io.faultline.account.person.PersonName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Two people of one name are told apart by what else the list knows of them: each signs in with it.
final class Namesakes {

    private Namesakes() {}

    /// Without the lines that name somebody again: registers have one for each visit, course or group.
    static List<RosterEntry> once(List<RosterEntry> entries) {
        var seen = new LinkedHashSet<List<Object>>();
        return entries.stream()
                .filter(entry -> entry.identity().keys().findAny().isEmpty()
                        || seen.add(List.of(PersonName.keyOf(entry.name()), entry.identity())))
                .toList();
    }

    static List<RosterEntry> apart(List<RosterEntry> entries) {
        var named = entries.stream().collect(Collectors.groupingBy(entry -> PersonName.keyOf(entry.name())));
        var others = named.entrySet().stream()
                .filter(all -> areOthers(all.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return entries.stream()
                .map(entry -> others.contains(PersonName.keyOf(entry.name())) ? entry.numbered() : entry)
                .toList();
    }

    /// Each has an id that no other has.
    private static boolean areOthers(List<RosterEntry> all) {
        return all.size() > 1
                && all.stream()
                                .map(entry -> PersonName.keyOf(entry.numbered().name()))
                                .distinct()
                                .count()
                        == all.size();
    }
}
