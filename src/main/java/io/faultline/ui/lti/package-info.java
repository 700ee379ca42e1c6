/// The pages of LTI: plain HTML under `/lti` for launches ([LaunchController], [DeepLinkController]), and the views
/// for the administrator ([PlatformsView]) and for the staff of a class ([ClassPlatformView]).
@NullMarked
package io.faultline.ui.lti;

import org.jspecify.annotations.NullMarked;
