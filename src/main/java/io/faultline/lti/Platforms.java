package io.faultline.lti;

import io.faultline.account.access.ForAdministrator;
import io.faultline.lti.PlatformSettings.Field;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionOperations;

/// Registers the learning platforms that may launch Faultline.
@Service
public class Platforms {

    /// A platform and the number of classes that are linked to its courses.
    public record Registration(Platform platform, int linkedClasses) {}

    private final PlatformRepository platforms;
    private final TransactionOperations transactions;

    Platforms(PlatformRepository platforms, TransactionOperations transactions) {
        this.platforms = platforms;
        this.transactions = transactions;
    }

    @ForAdministrator
    public List<Registration> list() {
        return platforms.findAll().stream()
                .map(platform -> new Registration(platform, platforms.countLinkedClasses(platform.id())))
                .toList();
    }

    /// Registers a platform, and returns the errors; none on success.
    @ForAdministrator
    public Map<Field, String> register(PlatformSettings settings) {
        return change(() -> save(settings, () -> platforms.insert(settings)));
    }

    /// Changes a registration, and returns the errors; none on success.
    @ForAdministrator
    public Map<Field, String> update(long id, PlatformSettings settings) {
        return change(() -> updateLocked(id, settings));
    }

    private Map<Field, String> updateLocked(long id, PlatformSettings settings) {
        Optional<Platform> before = platforms.lock(id);
        if (before.isEmpty()) {
            return Map.of(Field.NAME, "This platform has been removed.");
        }
        if (!before.get().settings().issuer().equals(settings.issuer()) && platforms.countLinkedClasses(id) > 0) {
            return Map.of(
                    Field.ISSUER, "The issuer identifies the users, so it cannot change while classes are linked.");
        }
        return save(settings, () -> platforms.update(id, settings));
    }

    /// Stops or resumes launches and requests. Links and queued grades are kept.
    @ForAdministrator
    public void setEnabled(long id, boolean enabled) {
        platforms.setEnabled(id, enabled);
    }

    /// Removes a platform unless a class is linked to it, and returns whether it was removed.
    @ForAdministrator
    public boolean remove(long id) {
        return Objects.requireNonNull(transactions.execute(_ -> {
            boolean unused = platforms.lock(id).isPresent() && platforms.countLinkedClasses(id) == 0;
            if (unused) {
                platforms.delete(id);
            }
            return unused;
        }));
    }

    private Map<Field, String> change(Supplier<Map<Field, String>> work) {
        try {
            return Objects.requireNonNull(transactions.execute(_ -> work.get()));
        } catch (DuplicateKeyException registered) {
            return Map.of(Field.CLIENT_ID, "A platform with this issuer and client ID is already registered.");
        }
    }

    private static Map<Field, String> save(PlatformSettings settings, Runnable write) {
        Map<Field, String> errors = settings.validate();
        if (errors.isEmpty()) {
            write.run();
        }
        return errors;
    }
}
