package io.faultline.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

@NullMarked
class SourceStyleSheetFilterTest {
    @ParameterizedTest
    @CsvSource({"/shell.css, edited", "/aura/aura.css, ''", "/../outside.css, ''", "/notices.txt, ''"})
    void onlyStyleSheetsOfTheFolderAreServedFromIt(String path, String content, @TempDir Path root) throws Exception {
        Path folder = Files.createDirectory(root.resolve("resources"));
        for (String name : List.of("shell.css", "notices.txt", "../outside.css")) {
            Files.writeString(folder.resolve(name), "edited");
        }
        var response = new MockHttpServletResponse();
        var application = new MockFilterChain();

        new SourceStyleSheetFilter(folder).doFilter(new MockHttpServletRequest("GET", path), response, application);

        assertThat(response.getContentAsString()).isEqualTo(content);
        assertThat(application.getRequest() != null).isEqualTo(content.isEmpty());
        assertThat(response.getHeader("Cache-Control")).isEqualTo(content.isEmpty() ? null : "no-store");
    }
}
