package io.faultline.ui.workshop.flow;

import com.vaadin.flow.component.Svg;
import io.faultline.planning.workshop.link.Founding;

/// The picture of an example. Its classes are `f` frame, `b` filled, `l` line, `m` moving, `c` cut and `x` failed.
final class ExamplePicture extends Svg {

    ExamplePicture(Founding example) {
        super("<svg viewBox=\"0 0 112 58\" aria-hidden=\"true\">" + shapes(example) + "</svg>");
        addClassName("picture");
    }

    private static String shapes(Founding example) {
        return switch (example) {
            case MAINTENANCE -> """
            <rect class="f" x="1" y="8" width="34" height="42" rx="2"/><path class="m" d="M42 22h22M42 36h22"/>
            <path class="a" d="M62 17l8 5-8 5zM62 31l8 5-8 5z"/><rect class="f" x="77" y="8" width="34" height="42" rx="2"/>
            <path class="b" d="M83 17h22v9H83zM83 31h22v9H83z"/><path class="o" d="M7 17h22v9H7zM7 31h22v9H7z"/>""";
            case HOST_FAILURE -> """
            <path class="f" d="M10 4h14L10 54H3V4z"/><g transform="translate(0 4)"><path class="x" d="M29 4h13v50H15z"/></g>
            <path class="c" d="M27 1L11 57"/><rect class="f" x="69" y="4" width="40" height="50" rx="2"/>
            <path class="b" d="M75 11h28v9H75zM75 24h28v9H75z"/><path class="w" d="M46 28h18"/>""";
            case SITE_DISASTER -> """
            <path class="l" d="M4 54V18l18-10 18 10v36zM72 54V18l18-10 18 10v36z"/><path class="x" d="M12 26h8v8h-8zM24 26h8v8h-8z"/>
            <path class="b" d="M80 26h8v8h-8zM92 26h8v8h-8zM80 40h8v8h-8zM92 40h8v8h-8z"/><path class="c" d="M31 2L15 57"/>
            <path class="w" d="M46 34h20"/>""";
            case NO_SAN -> """
            <rect class="f" x="3" y="4" width="46" height="50" rx="2"/><rect class="f" x="63" y="4" width="46" height="50" rx="2"/>
            <path class="b" d="M9 32h9v16H9zM22 32h9v16h-9zM69 32h9v16h-9zM82 32h9v16h-9z"/><path class="o" d="M35 32h9v16h-9zM95 32h9v16h-9z"/>
            <path class="l" d="M49 18h14M49 23h14"/>""";
            case STORAGE_MOVE -> """
            <rect class="f" x="36" y="2" width="40" height="20" rx="2"/><path class="b" d="M42 8h28v8H42z"/>
            <path class="l" d="M46 22L26 36M66 22l20 14"/><rect class="f" x="3" y="38" width="44" height="16" rx="2"/>
            <rect class="f" x="65" y="38" width="44" height="16" rx="2"/><path class="o" d="M9 43h14v6H9z"/>
            <path class="b" d="M71 43h14v6H71z"/><path class="w" d="M50 46h12"/>""";
            case PAYROLL -> """
            <path class="f" d="M2 6h18v44H2zM25 6h18v44H25zM48 6h18v44H48z"/><path class="b" d="M6 12h10v7H6zM29 12h10v7H29zM52 12h10v7H52zM6 36h10v9H6zM29 36h10v9H29zM52 36h10v9H52z"/>
            <path class="w" d="M69 28h14"/><path class="l" d="M86 50V18l12-8 12 8v32z"/><path class="o" d="M92 26h12v8H92zM92 38h12v7H92z"/>""";
        };
    }
}
