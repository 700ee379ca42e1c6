package io.faultline.cli.demo;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.web.filter.OncePerRequestFilter;

/// Serves style sheets from their source folder and forbids caching, so that a reload shows an edit.
@Order(Ordered.HIGHEST_PRECEDENCE)
final class SourceStyleSheetFilter extends OncePerRequestFilter {
    private static final Pattern STYLE_SHEET = Pattern.compile("(/[\\w-]+)+\\.css");

    private final Path folder;

    SourceStyleSheetFilter(Path folder) {
        this.folder = folder;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        String path = request.getRequestURI();
        if (STYLE_SHEET.matcher(path).matches() && Files.isRegularFile(folder.resolve(path.substring(1)))) {
            response.setContentType("text/css;charset=UTF-8");
            response.setHeader("Cache-Control", "no-store");
            Files.copy(folder.resolve(path.substring(1)), response.getOutputStream());
        } else {
            chain.doFilter(request, response);
        }
    }
}
