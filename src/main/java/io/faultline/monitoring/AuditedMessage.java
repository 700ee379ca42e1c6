package io.faultline.monitoring;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.core.io.ClassPathResource;

/// A line of `audited-messages.txt`: a log call whose text arguments were reviewed. If the call changes, the line no
/// longer matches, and the arguments are redacted again.
///
/// @param logger the simple name of a Faultline class
/// @param prefix the start of the template
/// @param allowed for each placeholder of the prefix, whether its argument is written
/// @param replacement the text to write instead of the whole message
record AuditedMessage(String logger, String prefix, List<Boolean> allowed, Optional<String> replacement) {

    private static final Pattern LINE = Pattern.compile("(\\w+): (.+?)(?: => (.+))?");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\+?}");

    static final List<AuditedMessage> ALL = load();

    static Optional<AuditedMessage> find(String logger, String template) {
        return ALL.stream()
                .filter(message -> logger.startsWith("io.faultline.")
                        && logger.endsWith("." + message.logger())
                        && template.startsWith(message.prefix()))
                .findFirst();
    }

    boolean allows(int argument) {
        return argument < allowed.size() && allowed.get(argument);
    }

    private static List<AuditedMessage> load() {
        try {
            return new ClassPathResource("audited-messages.txt", AuditedMessage.class)
                    .getContentAsString(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(AuditedMessage::parse)
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static AuditedMessage parse(String line) {
        var parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalStateException("Expected 'Class: template' in audited-messages.txt: " + line);
        }
        return new AuditedMessage(
                parts.group(1),
                parts.group(2).replace("{+}", "{}"),
                PLACEHOLDER
                        .matcher(parts.group(2))
                        .results()
                        .map(placeholder -> placeholder.group().equals("{+}"))
                        .toList(),
                Optional.ofNullable(parts.group(3)));
    }
}
