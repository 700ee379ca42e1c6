package io.faultline.ui.shell;

import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.VaadinServiceInitListener;
import com.vaadin.flow.spring.annotation.SpringComponent;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.UUID;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/// Marks every response and page with a random ID of this run of the server. By comparing the two, [Contact]
/// tells a session that has ended from one that was lost with its server. The ID reveals nothing about the
/// machine.
@SpringComponent
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ServerInstance implements Filter, VaadinServiceInitListener {
    private static final long serialVersionUID = 1L;
    private static final String NAME = "Faultline-Instance";

    private final String id = UUID.randomUUID().toString();

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        ((HttpServletResponse) response).setHeader(NAME, id);
        chain.doFilter(request, response);
    }

    @Override
    public void serviceInit(ServiceInitEvent event) {
        event.addIndexHtmlRequestListener(page -> page.getDocument()
                .head()
                .appendElement("meta")
                .attr("name", NAME)
                .attr("content", id));
    }
}
