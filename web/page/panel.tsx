import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';

interface Props {
  readonly title: string;
  readonly subtitle: string;
  readonly children: ComponentChildren;
}

/** The side panel. Escape closes it. */
export function Panel({ title, subtitle, children }: Props) {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    const before = document.activeElement as HTMLElement | null;
    return () => before?.focus();
  }, []);
  useEffect(() => heading.current?.focus({ preventScroll: true }), [title]);
  return (
    <aside class="panel" aria-label={title}>
      <header>
        <h2 ref={heading} tabIndex={-1}>
          {title}
        </h2>
        <a class="button" href="#/cluster" aria-label="Close">
          ✕
        </a>
      </header>
      <p class="soft">{subtitle}</p>
      {children}
    </aside>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly nodes: readonly string[];
  onSelect(node: string): void;
}

/** A drop-down menu of nodes. */
export const NodeChoice = ({ label, nodes, onSelect }: ChoiceProps) => (
  <select
    aria-label={label}
    value=""
    onChange={(event) => {
      const choice = event.currentTarget;
      if (choice.value !== '') onSelect(choice.value);
      choice.value = '';
    }}
  >
    <option value="">{label}</option>
    {nodes.map((node) => (
      <option key={node}>{node}</option>
    ))}
  </select>
);
