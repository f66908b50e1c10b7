import { CircleAlert, type LucideIcon, Minus, Pencil, Plus } from 'lucide-preact';
import { type Mark, useStaged } from './draft-state.js';

const MARKS: Readonly<Record<Mark, { label: string; title: string; Icon: LucideIcon }>> = {
  create: { label: 'new', title: 'The draft creates it', Icon: Plus },
  update: { label: 'edited', title: 'The draft changes it', Icon: Pencil },
  delete: { label: 'deleted', title: 'The draft deletes it', Icon: Minus },
  conflict: { label: 'conflict', title: 'The draft and the cluster have both changed it', Icon: CircleAlert },
};

export function MarkChip({ mark }: { readonly mark: Mark }) {
  const { label, title, Icon } = MARKS[mark];
  return (
    <span class={`staged staged-${mark}`} title={`${title}; not committed`}>
      <Icon aria-hidden="true" />
      {label}
    </span>
  );
}

/** Marks a resource, constraint or node (by its name) that the draft changes. Otherwise it renders nothing. */
export function Staged({ id }: { readonly id: string }) {
  const mark = useStaged(id);
  return mark ? <MarkChip mark={mark} /> : null;
}
