package io.faultline.planning.inventory.reader;

import io.faultline.planning.inventory.InventoryVm.Status;
import java.text.Normalizer;
import java.util.regex.Pattern;

/// The words for a VM's power state in vSphere, Hyper-V and hand-made tables.
final class PowerStates {

    // The localized words are written without accents, blanks and punctuation, with one line each for German,
    // French, Spanish, Italian, Dutch and Portuguese.
    private static final Pattern LOCALIZED_RUNNING = anyOf(
            "ein|an|eingeschaltet|lauft|aktiv|gestartet|pausiert|wird(ausgefuhrt|gestartet|beendet|gespeichert)",
            "(encoursd|en)?execution|soustension|(allume|demarre|activee)e?|actif|enpause|demarrage",
            "enejecucion|ejecutando(se)?|(encendid|activad|activ|iniciad|pausad)[oa]|enpausa|iniciando",
            "inesecuzione|(acces|attivat|attiv|avviat)[oa]|inpausa",
            "aan|actief|ingeschakeld|gestart|gepauzeerd|wordt(uitgevoerd|gestart)",
            "emexecucao|executando|aexecutar|(ligad|ativad|ativ)[oa]|empausa");
    private static final Pattern LOCALIZED_OFF = anyOf(
            "aus|ausgeschaltet|gespeichert|beendet|gestoppt|heruntergefahren|inaktiv|deaktiviert",
            "horstension|(desactive|eteint|arrete|enregistre|interrompu)e?|inactif",
            "(apagad|desactivad|detenid|guardad|suspendid|inactiv)[oa]",
            "(spent|disattivat|arrestat|salvat|inattiv)[oa]",
            "uit|uitgeschakeld|opgeslagen|gestopt|inactief",
            "(desligad|desativad|parad|salv|suspens|inativ)[oa]");

    /// Words for both Hyper-V's Paused, which keeps the memory, and vSphere's Suspended, which frees it.
    private static final Pattern PAUSED_OR_SUSPENDED = anyOf("angehalten", "suspendue?", "sospes[oa]", "onderbroken");

    private static final Pattern CRITICAL = anyOf("critical", "kritisch", "critique", "critic[oa]", "kritiek");

    private PowerStates() {}

    private static Pattern anyOf(String... words) {
        return Pattern.compile(String.join("|", words));
    }

    /// A paused Hyper-V VM keeps its memory, so it counts as running. So does a VM whose state is unknown.
    static Status read(TableCursor table, int column) {
        String key = TableHeader.key(Normalizer.normalize(table.word(column), Normalizer.Form.NFD));
        String word = CRITICAL.matcher(key).replaceAll("");
        return switch (word) {
            case "",
                    "poweredon",
                    "on",
                    "running",
                    "vmrunning",
                    "started",
                    "starting",
                    "stopping",
                    "saving",
                    "paused",
                    "pausing",
                    "resuming",
                    "reset",
                    "online",
                    "up",
                    "active",
                    "operational",
                    "poweron",
                    "true",
                    "yes",
                    "1" -> Status.RUNNING;
            case "poweredoff",
                    "poweroff",
                    "off",
                    "stopped",
                    "vmstopped",
                    "deallocated",
                    "vmdeallocated",
                    "shutoff",
                    "shutdown",
                    "halted",
                    "saved",
                    "fastsaved",
                    "suspended",
                    "hibernated",
                    "offline",
                    "down",
                    "inactive",
                    "retired",
                    "decommissioned",
                    "terminated",
                    "notrunning",
                    "false",
                    "no",
                    "0" -> Status.POWERED_OFF;
            case "template" -> Status.TEMPLATE;
            default -> readLocalized(word, table, column);
        };
    }

    private static Status readLocalized(String word, TableCursor table, int column) {
        if (LOCALIZED_OFF.matcher(word).matches()) {
            return Status.POWERED_OFF;
        }
        if (PAUSED_OR_SUSPENDED.matcher(word).matches()) {
            table.noteValue(column, "can mean paused or suspended. The VM counts as running.");
        } else if (!LOCALIZED_RUNNING.matcher(word).matches()) {
            table.noteValue(column, "is not a known power state. The VM counts as running.");
        }
        return Status.RUNNING;
    }
}
