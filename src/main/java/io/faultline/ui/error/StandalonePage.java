package io.faultline.ui.error;

/// An HTML page that needs no session and no further request.
public final class StandalonePage {
    private static final String HTML = """
            <!doctype html>
            <html lang="en"><head><meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <link rel="icon" href="data:,"><title>{title} · Faultline</title>
            <style>
            :root { color-scheme: light dark; background: light-dark(#f0f0eb, #121618);
              color: light-dark(#14181a, #eceeeb); font: 16px/1.5 "IBM Plex Sans", system-ui, sans-serif; }
            main { max-width: 38rem; margin: 12vh auto 0; padding: 0 16px; }
            b { border-left: 3px solid #d63f17; padding-left: 10px; }
            h1 { margin: 32px 0 0; font-size: 2rem; line-height: 1.15; letter-spacing: -.02em; }
            a { display: inline-block; margin: 0 8px 8px 0; padding: 8px 14px; border: 1px solid;
              border-radius: 4px; color: inherit; text-decoration: none; }
            a:hover { text-decoration: underline; }
            section { margin-top: 24px; border-top: 1px solid light-dark(#bfc1bb, #3b444a); }
            </style></head>
            <body><main><b>Faultline</b><h1>{title}</h1>{content}</main></body></html>
            """;

    private StandalonePage() {}

    /// Returns the page. Both arguments are HTML, so they must not contain users' text.
    public static String of(String title, String content) {
        return HTML.replace("{title}", title).replace("{content}", content);
    }
}
