package io.faultline.planning.inventory.reader;

import java.util.Set;
import java.util.regex.Pattern;

/// The words of which headings are composed, as regular expressions over [#key].
final class HeadingWords {

    /// A word that does not change what a column measures.
    private static final String NEUTRAL = "(?:vm|virtual|guest|server|machine|total|provisioned|alloc(?:ated|ation)?"
            + "|assigned|configured|installed|physical|size|capacity|space|amount|current|source|of|in|[kmgt][bo]"
            + "|(?:mega|giga|[kmg])?bytes)";

    static final String ANY = NEUTRAL + "{0,4}";
    static final String SOME = NEUTRAL + "{1,4}";
    static final String NUMBER = "(?:#|n|nb|no|nr|num|number|count|qty|quantity)?";
    static final String STORAGE =
            "(?:storage|local)?" + ANY + "(?:(?:v|hard)?disk|storage|hdd?|ssd|vhdx?|vmdk|harddrive)";
    static final String FIRST_DISK = ANY + "(?:(?:os|system|boot|root|primary|c)(?:disk|drive|volume|storage)"
            + "|(?:(?:hard)?disk|drive|hdd?)(?:size)?(?:0|0?1|c|os))" + ANY;
    static final String FURTHER_DISK = ANY + "(?:(?:data|log|additional|extra|second(?:ary)?|[d-h])"
            + "(?:disk|drive|volume|storage)(?:\\d{0,2}|s" + SOME + ")"
            + "|(?:(?:hard)?disk|drive|hdd?)(?:size)?(?:\\d\\d?|[d-h]|data))" + ANY;

    /// A JSON property that only groups the properties of its object.
    static final String GROUP = "(?i:summary|config(?:uration)?|hardware(?:profile)?|runtime|specs?|specifications?"
            + "|resources?|status|properties|metadata|attributes|info|details|compute|fields|identity|placement"
            + "|sizing|settings|instance|vm|vmware|extensiondata)";

    private static final Pattern DECORATION = Pattern.compile(
            "^(?:" + GROUP + "\\.){1,5}|^(?i:u|hw|summary|configuration)[_|]|(?i:\\((?:optional|required)\\))"
                    + "|^# ?(?=(?i:(vm|host)?[ _]?name)$)");

    /// In Proxmox VE these are the configured sizes, whereas `mem`, `cpu` and `disk` are the present usage.
    private static final Set<String> PROXMOX = Set.of("maxmem", "maxcpu", "maxdisk");

    private HeadingWords() {}

    /// Returns a heading in lower case, without punctuation, grouping prefixes and remarks.
    static String key(String title) {
        if (PROXMOX.contains(title)) {
            return title.replace("max", "provisioned");
        }
        return title.length() > 80
                ? ""
                : TableHeader.key(DECORATION.matcher(title).replaceAll(""));
    }
}
