package io.faultline.console.rows;

/// The order of ASCII strings in Windows PowerShell 5.1, ignoring case: punctuation, then digits, then letters.
/// Hyphens and apostrophes only break ties. Other characters follow in the order of their codes.
final class Collation {
    private static final String PUNCTUATION = " !\"#$%&()*,./:;?@[\\]^_`{|}~+<=>";

    private Collation() {}

    static int compare(String left, String right) {
        int exact = left.compareToIgnoreCase(right);
        if (exact == 0) {
            return 0;
        }
        int i = skipIgnored(left, 0);
        int j = skipIgnored(right, 0);
        while (i < left.length() && j < right.length()) {
            int order = left.charAt(i) == right.charAt(j) ? 0 : weight(left.charAt(i)) - weight(right.charAt(j));
            if (order != 0) {
                return order;
            }
            i = skipIgnored(left, i + 1);
            j = skipIgnored(right, j + 1);
        }
        int byRest = Boolean.compare(i < left.length(), j < right.length());
        int byLength = Integer.compare(left.length(), right.length());
        return byRest != 0 ? byRest : byLength != 0 ? byLength : -exact;
    }

    private static int skipIgnored(String text, int from) {
        int at = from;
        while (at < text.length() && (text.charAt(at) == '-' || text.charAt(at) == '\'')) {
            at++;
        }
        return at;
    }

    private static int weight(char c) {
        int punctuation = PUNCTUATION.indexOf(c);
        return punctuation >= 0 ? ' ' + punctuation : c < ' ' ? c : 128 + Character.toLowerCase(c);
    }
}
