package io.faultline.lti;

import java.net.URI;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The JSON configuration from which Canvas creates an LTI developer key for this server.
public record CanvasConfiguration(String loginUrl, String launchUrl, String selectionUrl, String keySetUrl) {

    public String toJson() {
        ObjectNode tool = PlatformJson.MAPPER
                .createObjectNode()
                .put("title", "Faultline")
                .put("description", "Labs on Hyper-V high availability and disaster recovery")
                .put("oidc_initiation_url", loginUrl)
                .put("target_link_uri", launchUrl)
                .put("public_jwk_url", keySetUrl);
        tool.putArray("scopes")
                .add(LtiNames.LINE_ITEM_SCOPE)
                .add(LtiNames.SCORE_SCOPE)
                .add(LtiNames.RESULT_SCOPE)
                .add(LtiNames.ROSTER_SCOPE);
        ArrayNode placements = tool.putArray("extensions")
                .addObject()
                .put("platform", "canvas.instructure.com")
                .put("domain", URI.create(launchUrl).getAuthority())
                .put("tool_id", "faultline")
                .put("privacy_level", "name_only")
                .putObject("settings")
                .put("text", "Faultline")
                .putArray("placements");
        for (String placement : List.of("assignment_selection", "link_selection")) {
            placements
                    .addObject()
                    .put("placement", placement)
                    .put("message_type", "LtiDeepLinkingRequest")
                    .put("target_link_uri", selectionUrl)
                    .put("selection_width", 800)
                    .put("selection_height", 600);
        }
        return tool.toPrettyString();
    }
}
