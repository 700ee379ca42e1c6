package io.faultline.ui.shell;

import com.vaadin.flow.i18n.I18NProvider;
import com.vaadin.flow.spring.annotation.SpringComponent;
import java.util.List;
import java.util.Locale;

/// Tells Vaadin that there are no translations. Without a provider, it searches every jar for them in each page
/// load. [HomeLocale] still formats numbers and dates as the browser asks.
@SpringComponent
final class EnglishOnly implements I18NProvider {
    private static final long serialVersionUID = 1L;

    @Override
    public List<Locale> getProvidedLocales() {
        return List.of(Locale.ENGLISH);
    }

    @Override
    public String getTranslation(String key, Locale locale, Object... parameters) {
        return key;
    }
}
