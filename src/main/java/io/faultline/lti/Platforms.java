package io.faultline.lti;

import io.faultline.account.ForAdministrator;
import io.faultline.lti.PlatformSettings.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Service;

/// Registers the learning platforms that may launch Faultline.
@Service
public class Platforms {

    /// A platform and the number of classes that are linked to its courses.
    public record Registration(Platform platform, int linkedClasses) {}

    private final PlatformRepository platforms;

    Platforms(PlatformRepository platforms) {
        this.platforms = platforms;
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
        return save(settings, () -> platforms.insert(settings));
    }

    /// Changes a registration, and returns the errors; none on success.
    @ForAdministrator
    public Map<Field, String> update(long id, PlatformSettings settings) {
        Optional<Platform> before = platforms.find(id);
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
        return platforms.deleteIfUnused(id);
    }

    private static Map<Field, String> save(PlatformSettings settings, Runnable write) {
        Map<Field, String> errors = settings.validate();
        if (errors.isEmpty()) {
            try {
                write.run();
            } catch (DuplicateKeyException registered) {
                return Map.of(Field.CLIENT_ID, "A platform with this issuer and client ID is already registered.");
            }
        }
        return errors;
    }
}
