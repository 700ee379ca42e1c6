package io.faultline.planning.whatif.recovery;

import static io.faultline.planning.whatif.recovery.RecoveryOptions.CHANGES;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.DATA;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.FREQUENCY;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.HOST_RTO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.HOST_VMS;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.LINK;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.PEAK;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.PEAK_DURATION;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.RPO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.SITE_RTO;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.SITE_VMS;
import static io.faultline.planning.whatif.recovery.RecoveryOptions.WINDOWS;

import io.faultline.advisor.FieldType;
import io.faultline.advisor.Holdings;
import io.faultline.advisor.QuantityParser;
import io.faultline.advisor.ScenarioField;
import io.faultline.planning.whatif.WhatIfOption;
import io.faultline.planning.whatif.WhatIfValues;
import io.faultline.source.Problem;
import io.faultline.source.ProblemException;
import io.faultline.typed.Typed;
import io.faultline.typed.Writing;
import io.faultline.units.Units;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Reads the entered text into a [RecoveryCase], and reports every invalid value at its option.
final class RecoveryCaseReader {

    private static final long SLOWEST_LINK = 1_000;
    private static final long FASTEST_LINK = 10_000_000_000_000L;
    private static final long HIGHEST_RATE = 1L << 40;
    private static final Duration LONGEST_TIME = Duration.ofDays(365);
    private static final String PER_DAY = "(?i)(?:/\\s*d(?:ay)?|(?:per|an?|each|every) day|daily)$";

    private static final FieldType<Long> DAILY_SIZE = FieldType.size(0, Long.MAX_VALUE);

    private final WhatIfValues values;
    private final List<Problem> problems = new ArrayList<>();
    private Holdings stated = Holdings.UNKNOWN;

    private RecoveryCaseReader(WhatIfValues values) {
        this.values = values;
    }

    /// Returns the case, or throws a [ProblemException] with one problem for each invalid value.
    static RecoveryCase read(WhatIfValues values) {
        values.validateSize();
        return new RecoveryCaseReader(values).read();
    }

    private RecoveryCase read() {
        put(ScenarioField.VM_STORAGE, quantity(DATA, ScenarioField.VM_STORAGE.type(), "2 TB"));
        put(ScenarioField.AVERAGE_WRITES, rate(CHANGES, parse(CHANGES, this::changes)));
        put(
                ScenarioField.WRITES,
                rate(PEAK, quantity(PEAK, FieldType.WRITE_RATE, "15 MB/s").filter(rate -> rate > 0)));
        put(ScenarioField.PEAK_DURATION, readBounded(PEAK_DURATION, ScenarioField.PEAK_DURATION.type(), "30 min"));
        put(
                ScenarioField.BETWEEN_SITES,
                require(
                        LINK,
                        quantity(LINK, FieldType.BANDWIDTH, "100 Mbit/s"),
                        speed -> speed >= SLOWEST_LINK && speed <= FASTEST_LINK,
                        "is out of range (1 Kbit/s to 10 Tbit/s).",
                        "Check the value and its unit."));
        put(ScenarioField.REPLICATION_FREQUENCY, parse(FREQUENCY, RecoveryCaseReader::frequency));
        RecoveryOptions.SETTINGS.forEach(this::readSetting);
        FieldType<Integer> vms = ScenarioField.CONCURRENT_VM_STARTS.type();
        try {
            put(ScenarioField.WINDOWS, WINDOWS.readChoice(values).flatMap(ScenarioField.WINDOWS.type()::parse));
        } catch (ProblemException invalid) {
            problems.addAll(invalid.problems());
        }
        stated.get(ScenarioField.AVERAGE_WRITES)
                .ifPresent(average -> require(
                        PEAK,
                        stated.get(ScenarioField.WRITES),
                        peak -> peak >= average,
                        "is below the average of " + Units.byteRate(average) + ".",
                        "Enter a higher peak, or leave it out."));
        var entered = new RecoveryCase(
                stated,
                readBounded(RPO, FieldType.DURATION, "30 min"),
                readBounded(SITE_RTO, FieldType.DURATION, "30 min"),
                readBounded(HOST_RTO, FieldType.DURATION, "10 min"),
                quantity(HOST_VMS, vms, "40"),
                quantity(SITE_VMS, vms, "40"),
                Optional.empty());
        if (!problems.isEmpty()) {
            throw new ProblemException(problems);
        }
        return entered;
    }

    /// Reads a size per day, a rate, or a daily percentage of the data.
    private Typed<Long> changes(String text) {
        String amount = text.replaceFirst(PER_DAY, "").strip();
        if (amount.endsWith("%")) {
            return shareOfData(text, amount.substring(0, amount.length() - 1).strip());
        }
        String example = "200 GB, 5% or 2 MB/s";
        String daily = CHANGES.isBareNumber(amount) ? amount + " " + CHANGES.unit() : amount;
        // Only a size is per day by itself: "200 Mbit" could also be per second.
        Typed<Long> perDay = QuantityParser.parse(DAILY_SIZE, daily, example)
                .then(bytes -> new Typed.Read<>(Math.round((double) bytes / RecoveryText.DAY_SECONDS)));
        return perDay.value().isPresent() ? perDay : QuantityParser.parse(FieldType.WRITE_RATE, text, example);
    }

    private Typed<Long> shareOfData(String text, String number) {
        Optional<BigDecimal> percent = new Writing(Locale.ROOT).number(number).value();
        if (percent.isEmpty()) {
            return new Typed.Unclear<>(QuantityParser.quote(text) + " is not a percentage. Example: 5%");
        }
        return stated.get(ScenarioField.VM_STORAGE)
                .<Typed<Long>>map(data -> new Typed.Read<>(
                        Math.round((double) data * percent.get().doubleValue() / 100 / RecoveryText.DAY_SECONDS)))
                .orElseGet(() -> new Typed.Unclear<>(QuantityParser.quote(text)
                        + " needs the data size. Enter that, or the changes as a size such as 200 GB."));
    }

    private static Typed<Duration> frequency(String text) {
        return QuantityParser.parse(FieldType.DURATION, FREQUENCY.toChoice().apply(text), "5 min")
                .then(time ->
                        ScenarioField.REPLICATION_FREQUENCY.type().choices().contains(time)
                                ? new Typed.Read<>(time)
                                : new Typed.Unclear<>("Hyper-V Replica has no frequency of "
                                        + QuantityParser.quote(text) + ". Use 30 s, 5 min or 15 min."));
    }

    private Optional<Long> rate(WhatIfOption option, Optional<Long> value) {
        return require(
                option,
                value,
                rate -> rate > 0 && rate <= HIGHEST_RATE,
                "is out of range (1 B/s to 1 TB/s).",
                "Check the value and its unit, or leave it out.");
    }

    private <T> void readSetting(RecoveryOptions.Setting<T> setting) {
        put(setting.field(), readBounded(setting.option(), setting.field().type(), setting.example()));
    }

    /// Reads a figure, and refuses a time of more than a year.
    private <T> Optional<T> readBounded(WhatIfOption option, FieldType<T> type, String example) {
        return require(
                option,
                quantity(option, type, example),
                value -> !(value instanceof Duration time) || time.compareTo(LONGEST_TIME) <= 0,
                "is longer than a year.",
                "Check the value and its unit.");
    }

    private <T> Optional<T> quantity(WhatIfOption option, FieldType<T> type, String example) {
        return parse(option, text -> QuantityParser.parse(type, text, example));
    }

    private <T> Optional<T> parse(WhatIfOption option, Function<String, Typed<T>> parser) {
        return option.readText(values).flatMap(text -> {
            Typed<T> read = parser.apply(text);
            read.fault().ifPresent(why -> problems.add(option.problem("", why, "")));
            return read.value();
        });
    }

    private <T> Optional<T> require(
            WhatIfOption option, Optional<T> value, Predicate<T> valid, String fault, String suggestion) {
        if (value.filter(valid.negate()).isPresent()) {
            String text = option.readText(values).orElse("");
            problems.add(option.problem("", QuantityParser.quote(text) + " " + fault, suggestion));
        }
        return value.filter(valid);
    }

    private <T> void put(ScenarioField<T> field, Optional<T> value) {
        value.ifPresent(known -> stated = stated.with(field, known));
    }
}
