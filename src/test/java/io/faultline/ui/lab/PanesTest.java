package io.faultline.ui.lab;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@Tag("essential")
class PanesTest {

    @Test
    void panesBesideEachOtherDoNotKnowEachOther() {
        var bench = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.faultline.ui.lab");
        slices().matching("io.faultline.ui.lab.(text|map|storage|time|console|inspector)..")
                .should()
                .notDependOnEachOther()
                .check(bench);
    }
}
