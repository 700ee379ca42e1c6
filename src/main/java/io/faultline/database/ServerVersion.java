package io.faultline.database;

import java.util.ArrayList;
import java.util.List;

/// What must be equal on all servers of one database, so that each replays and grades an attempt alike.
///
/// @param model the version of the simulation model
/// @param labs a hash of the labs, at most 64 characters
/// @param rules a hash of the rules and the policy, at most 64 characters
public record ServerVersion(int model, String labs, String rules) {
    /// Returns a phrase for each value that differs from the stored one.
    List<String> differencesFrom(ServerVersion stored) {
        List<String> differences = new ArrayList<>();
        if (model != stored.model) {
            differences.add(difference("the model version", model, stored.model));
        }
        if (!labs.equals(stored.labs)) {
            differences.add(difference("the labs", labs, stored.labs));
        }
        if (!rules.equals(stored.rules)) {
            differences.add(difference("the rules or the policy", rules, stored.rules));
        }
        return differences;
    }

    static String difference(String subject, Object own, Object stored) {
        return subject + " (" + own + " here, " + stored + " in the database)";
    }
}
