import { useEffect, useRef } from 'preact/hooks';
import { useCommands } from './change.js';

/** Previews a typed `pcs` command. The `:` key focuses it. */
export function CommandBar() {
  const run = useCommands();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const isTyping = /^(?:INPUT|SELECT|TEXTAREA)$/.test((event.target as HTMLElement).tagName);
      if (event.key === 'Escape' && !document.querySelector('dialog[open]')) location.hash = '#/cluster';
      if (isTyping) return;
      const field = event.key === ':' ? input.current : document.querySelector<HTMLElement>('.filter');
      if (!field || !':/'.includes(event.key)) return;
      event.preventDefault();
      field.focus();
    };
    addEventListener('keydown', onKeyDown);
    return () => removeEventListener('keydown', onKeyDown);
  }, []);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const line = (input.current?.value ?? '').trim().replace(/^pcs\s+/, '');
    if (line !== '') run(line);
    input.current?.select();
  };
  return (
    <form class="command-bar" onSubmit={submit}>
      <span aria-hidden="true">pcs</span>
      <input
        ref={input}
        aria-label="pcs command (previewed before it is applied)"
        placeholder="resource disable …"
        autocapitalize="none"
        autocomplete="off"
        spellcheck={false}
      />
    </form>
  );
}
