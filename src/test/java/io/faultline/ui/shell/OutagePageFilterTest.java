package io.faultline.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.faultline.database.OutageNotice;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

class OutagePageFilterTest {
    private final OutagePageFilter filter = new OutagePageFilter(() -> Optional.of(OutageNotice.UNREACHABLE));

    private MockHttpServletResponse send(String method, String path, FilterChain rest)
            throws ServletException, IOException {
        var response = new MockHttpServletResponse();
        filter.doFilter(new MockHttpServletRequest(method, path), response, rest);
        return response;
    }

    @Test
    void aPageSaysThatTheDatabaseIsUnavailableAndKeepsItsStyleSheet() throws Exception {
        var page = send("GET", "/teach", (_, _) -> {});

        assertThat(page.getStatus()).isEqualTo(503);
        assertThat(page.getHeader("Refresh")).isEqualTo("5");
        assertThat(page.getContentAsString())
                .contains("The database is unavailable", "Nothing is saved or acknowledged")
                .doesNotContain("disk");
        assertThat(send("GET", "/styles.css", (_, _) -> {}).getStatus()).isEqualTo(200);
    }

    @Test
    void anInterruptedRequestIsNotRepeatedAndNotCalledUnsaved() throws Exception {
        var page = send("POST", "/", (_, _) -> {
            throw new ServletException(new PSQLException("I/O error", PSQLState.CONNECTION_FAILURE));
        });

        assertThat(page.getStatus()).isEqualTo(503);
        assertThat(page.getHeader("Refresh")).isNull();
        assertThat(page.getContentAsString()).contains("may or may not have been saved");
        assertThatThrownBy(() -> send("POST", "/", (_, _) -> {
                    throw new IllegalStateException("a bug");
                }))
                .hasMessage("a bug");
    }
}
