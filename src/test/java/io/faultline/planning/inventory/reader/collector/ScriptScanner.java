package io.faultline.planning.inventory.reader.collector;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Lists everything that a PowerShell script uses, without PowerShell.
///
/// It understands only a small subset of the language, in which every command and member is a literal name. Whatever
/// is outside that subset, such as a redirection, a call operator or an expandable string, is listed as `syntax`.
final class ScriptScanner {

    private static final Pattern TOKEN = Pattern.compile(String.join(
            "|",
            "(?<skip>\\A<#(?s:.*?)#>| +|(?<=\\s)#.*)",
            "(?<output>" + Pattern.quote(CollectorFiles.OUTPUT) + "(?=\\n|\\z))",
            "(?<string>'[ -&(-~]*')",
            "(?<variable>\\$\\w+(?::\\w+)?)",
            "(?<member>(?<=[\\w)\\]])(?:\\.|::)[A-Za-z]\\w*)",
            "(?<type>\\[[A-Za-z][\\w.]*(?:\\[])?(?:\\(\\))?])",
            "(?<dash>(?<=[\\s(])-[A-Za-z]+(?=\\s|\\)))",
            "(?<word>[A-Za-z][^\\s(){};,|]*)",
            "(?<number>\\d+(?![\\w.]))",
            "(?<sign>@\\(|@\\{|\\+?=|\\+(?= )|(?<= )[-*/](?= )|[(){}\\[\\],;|\\n])",
            "(?<syntax>(?s:.))"));
    private static final List<String> KINDS = List.of(
            "skip", "output", "string", "variable", "member", "type", "dash", "word", "number", "sign", "syntax");
    private static final Set<String> STATEMENT_START = Set.of("\n", ";", "{", "(", "@{");
    private static final Set<String> CONTINUATIONS = Set.of("|", "=", "+=", "+", ",");

    private record Token(String kind, String text) {}

    private final Set<String> allowed = CollectorFiles.allowed();
    private final List<Token> tokens = new ArrayList<>(List.of(new Token("sign", "\n")));
    private final Deque<String> brackets = new ArrayDeque<>();
    private final List<String> uses = new ArrayList<>();

    private ScriptScanner(String script) {
        Matcher matcher = TOKEN.matcher(script + "\n");
        while (matcher.find()) {
            String kind = KINDS.stream()
                    .filter(name -> matcher.group(name) != null)
                    .findFirst()
                    .orElseThrow();
            boolean continues = matcher.group().equals("\n")
                    && CONTINUATIONS.contains(tokens.getLast().text());
            if (!kind.equals("skip") && !continues) {
                tokens.add(new Token(kind, matcher.group()));
            }
        }
        for (int at = 1; at < tokens.size(); at++) {
            scan(at);
        }
    }

    /// Returns entries in the form of the allow-list, one for each occurrence.
    static List<String> uses(String script) {
        return new ScriptScanner(script).uses;
    }

    private void scan(int at) {
        String text = text(at);
        switch (tokens.get(at).kind()) {
            case "output", "syntax" -> uses.add(tokens.get(at).kind() + " " + text);
            case "variable" -> {
                if (text.contains(":")) {
                    uses.add("variable " + text.substring(1));
                }
            }
            case "member" ->
                uses.add((text(at + 1).equals("(") ? "method " : "property ") + text.replaceAll("[.:]", ""));
            case "type" ->
                uses.add("type " + text.substring(1, text.length() - 1).replace("()", ""));
            case "dash" -> uses.add(firstAllowed(text.substring(1), "operator", "parameter"));
            case "word" -> scanWord(at);
            case "sign" -> scanSign(at);
            default -> {}
        }
    }

    private void scanWord(int at) {
        if (isKey(at)) {
            return;
        }
        // As a command, foreach is an alias of ForEach-Object, which calls methods by name.
        boolean isAlias = text(at).equals("foreach")
                && !(text(at + 1).equals("(") && text(at + 3).equals("in"));
        uses.add(isAlias ? "command foreach" : firstAllowed(text(at), "keyword", "function", "command"));
    }

    private boolean isKey(int at) {
        return "@{".equals(brackets.peek())
                && STATEMENT_START.contains(text(at - 1))
                && text(at + 1).equals("=");
    }

    private void scanSign(int at) {
        switch (text(at)) {
            case "(", "@(", "{", "@{", "[" -> brackets.push(text(at));
            case ")", "}", "]" -> brackets.poll();
            case "=", "+=" -> {
                if (!isKey(at - 1) && !assignsToVariable(at)) {
                    uses.add("assignment " + text(at - 1));
                }
            }
            default -> {}
        }
    }

    /// Setting a property of a cluster object changes the cluster, so only a variable or one of its items may be set.
    private boolean assignsToVariable(int sign) {
        int at = sign - 1;
        for (int depth = 0; at > 0 && (depth > 0 || text(at).equals("]")); at--) {
            depth += text(at).equals("]") ? 1 : text(at).equals("[") ? -1 : 0;
        }
        boolean isTyped = at > 0 && tokens.get(at - 1).kind().equals("type");
        boolean isParameter = isTyped && text(at - 2).equals(",") && "(".equals(brackets.peek());
        return text(at).matches("\\$(script:)?\\w+") && (isParameter || STATEMENT_START.contains(text(at - 1)));
    }

    private String firstAllowed(String name, String... kinds) {
        return Stream.of(kinds)
                .map(kind -> kind + " " + name)
                .filter(allowed::contains)
                .findFirst()
                .orElse(kinds[kinds.length - 1] + " " + name);
    }

    private String text(int at) {
        return at >= 0 && at < tokens.size() ? tokens.get(at).text() : "";
    }
}
