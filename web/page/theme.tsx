import { useState } from 'preact/hooks';

/** `auto` follows the system's setting. */
const THEMES = ['auto', 'light', 'dark'] as const;
type Theme = (typeof THEMES)[number];

const KEY = 'theme';

const currentTheme = (): Theme => THEMES.find((theme) => theme === localStorage.getItem(KEY)) ?? 'auto';

export function applyTheme(theme = currentTheme()): void {
  localStorage.setItem(KEY, theme);
  document.documentElement.dataset['theme'] = theme;
}

const nextTheme = (theme: Theme): Theme => THEMES[(THEMES.indexOf(theme) + 1) % THEMES.length] as Theme;

const LABELS = { auto: 'Auto theme', light: 'Light theme', dark: 'Dark theme' };

export function ThemeButton() {
  const [theme, setTheme] = useState(currentTheme);
  const change = (): void => {
    const next = nextTheme(theme);
    applyTheme(next);
    setTheme(next);
  };
  return (
    <button type="button" onClick={change} title="Theme: light, dark or system">
      {LABELS[theme]}
    </button>
  );
}
