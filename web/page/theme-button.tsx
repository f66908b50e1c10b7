import { useState } from 'preact/hooks';
import { applyTheme, currentTheme, nextTheme } from './theme.js';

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
