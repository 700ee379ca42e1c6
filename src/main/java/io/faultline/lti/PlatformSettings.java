package io.faultline.lti;

import io.faultline.account.person.ExternalIdentity;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// What the administrator enters to register a platform.
///
/// @param otherOrigins further sites of the platform, for example a school's own Canvas domain
/// @param tokenAudience the audience of a request for an access token; empty to use the token URL
public record PlatformSettings(
        String name,
        String issuer,
        String clientId,
        List<String> deploymentIds,
        String authorizationUrl,
        String tokenUrl,
        String keySetUrl,
        List<String> otherOrigins,
        String tokenAudience) {

    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_LIST_LENGTH = 4_000;
    private static final String URL_RULE = "Enter a URL that starts with https://. Only localhost can use http://.";

    /// A setting that an error belongs to.
    public enum Field {
        NAME,
        ISSUER,
        CLIENT_ID,
        DEPLOYMENT_IDS,
        AUTHORIZATION_URL,
        TOKEN_URL,
        KEY_SET_URL,
        OTHER_ORIGINS,
        TOKEN_AUDIENCE
    }

    public PlatformSettings {
        name = name.strip();
        issuer = issuer.strip();
        clientId = clientId.strip();
        deploymentIds = List.copyOf(deploymentIds);
        authorizationUrl = authorizationUrl.strip();
        tokenUrl = tokenUrl.strip();
        keySetUrl = keySetUrl.strip();
        otherOrigins = List.copyOf(otherOrigins);
        tokenAudience = tokenAudience.strip();
    }

    /// Splits a list at commas and white space.
    public static List<String> split(String list) {
        return Stream.of(list.split("[,\\s]+", -1))
                .filter(item -> !item.isEmpty())
                .distinct()
                .toList();
    }

    /// Returns the sites that belong to the platform. Only these receive its access tokens.
    public List<String> origins() {
        return Stream.concat(Stream.of(issuer, authorizationUrl, tokenUrl, keySetUrl), otherOrigins.stream())
                .flatMap(url -> PlatformUrls.originOf(url).stream())
                .distinct()
                .toList();
    }

    Map<Field, String> validate() {
        var errors = new EnumMap<Field, String>(Field.class);
        if (name.isEmpty() || !PlatformJson.isStorable(name, MAX_NAME_LENGTH)) {
            errors.put(Field.NAME, "Enter a name of 1 to " + MAX_NAME_LENGTH + " characters.");
        }
        if (!isUrl(issuer) || issuer.length() > ExternalIdentity.MAX_ISSUER_LENGTH) {
            errors.put(Field.ISSUER, URL_RULE);
        }
        if (!isId(clientId)) {
            errors.put(Field.CLIENT_ID, "Enter the client ID that the platform assigned to Faultline.");
        }
        if (deploymentIds.isEmpty()
                || !deploymentIds.stream().allMatch(PlatformSettings::isId)
                || isTooLong(deploymentIds)) {
            errors.put(Field.DEPLOYMENT_IDS, "Enter one or more deployment IDs, at most 4,000 characters in all.");
        }
        if (!isUrl(authorizationUrl)) {
            errors.put(Field.AUTHORIZATION_URL, URL_RULE);
        }
        if (!isUrl(tokenUrl)) {
            errors.put(Field.TOKEN_URL, URL_RULE);
        }
        if (!isUrl(keySetUrl)) {
            errors.put(Field.KEY_SET_URL, URL_RULE);
        }
        if (!otherOrigins.stream().allMatch(PlatformSettings::isUrl) || isTooLong(otherOrigins)) {
            errors.put(Field.OTHER_ORIGINS, URL_RULE);
        }
        if (!tokenAudience.isEmpty() && !isId(tokenAudience)) {
            errors.put(Field.TOKEN_AUDIENCE, "Enter at most 255 characters without spaces, or leave this empty.");
        }
        return errors;
    }

    private static boolean isUrl(String url) {
        return url.length() <= PlatformUrls.MAX_LENGTH
                && !url.contains("#")
                && PlatformUrls.originOf(url).isPresent();
    }

    private static boolean isId(String id) {
        return id.matches("\\p{Graph}{1,255}");
    }

    private static boolean isTooLong(List<String> list) {
        return String.join(" ", list).length() > MAX_LIST_LENGTH;
    }
}
