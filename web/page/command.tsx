import { Terminal } from 'lucide-preact';
import { useContext, useEffect, useRef } from 'preact/hooks';
import { Changes } from './change.js';
import { useMay } from './rights.js';

/** Previews a typed `pcs` command. The `:` key focuses it. The page's other keys are handled here too. */
export function CommandBar() {
  const propose = useContext(Changes);
  // Even a command that only prints needs pcsd's permission to write.
  const isOffered = useMay()('draft');
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const target = event.target as HTMLElement;
      if (target.isContentEditable || target.matches('input, select, textarea')) {
        if (event.key === 'Escape' && target === input.current) target.blur();
        return;
      }
      if (document.querySelector('dialog[open], :popover-open')) return;
      if (event.key === 'Escape' && document.querySelector('.panel')) location.hash = '#/cluster';
      const field = event.key === ':' ? input.current : document.querySelector<HTMLElement>('.filter input');
      if (!field || !':/'.includes(event.key)) return;
      event.preventDefault();
      field.focus();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    const typed = input.current?.value ?? '';
    const line = typed.trim().replace(/^pcs\s+/, '');
    // The user may have typed the next command while this one was running.
    const onAccepted = (): void => {
      if (input.current?.value === typed) form.reset();
    };
    if (line !== '') propose({ kind: 'commands', lines: [line], onAccepted });
    input.current?.select();
  };
  if (!isOffered) return null;
  return (
    <form class="command-bar" onSubmit={submit}>
      <label>
        <Terminal />
        <span aria-hidden="true">pcs</span>
        <input
          ref={input}
          aria-label="pcs command (previewed before it is applied)"
          placeholder="resource disable …"
          autocapitalize="none"
          autocomplete="off"
          spellcheck={false}
        />
      </label>
    </form>
  );
}
