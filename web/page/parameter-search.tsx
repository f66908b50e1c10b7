import { Search } from 'lucide-preact';
import type { ParameterDescription } from '../queries/agents.js';

/** A shorter list is seen at a glance. */
export const MIN_SEARCHED = 8;

export const matchesSearch = ({ name, short, aliases = [] }: ParameterDescription, search: string): boolean =>
  [name, short, ...aliases].some((text) => text.toLowerCase().includes(search.trim().toLowerCase()));

interface Props {
  readonly noun: string;
  readonly value: string;
  change(value: string): void;
}

/** It is inside a form, which must neither count its text as an edit nor be submitted by Enter. */
export const ParameterSearch = ({ noun, value, change }: Props) => (
  <div class="filter">
    <Search />
    <input
      type="search"
      value={value}
      onInput={(event) => {
        event.stopPropagation();
        change(event.currentTarget.value);
      }}
      onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      placeholder={`Search the ${noun}`}
      aria-label={`Search the ${noun}`}
    />
  </div>
);
