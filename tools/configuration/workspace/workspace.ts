import { CibError } from '../../../cib/result/error.js';
import { Element, equal } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { type CompareObjects, objectsOf } from '../objects.js';
import { Configuration, ConfigurationEditor } from './configuration.js';

const MAX_UNDO_STEPS = 100;

/** A state of the workspace. Edits work on a copy, so that keeping the tree is enough. */
interface Checkpoint {
  /** The command that led to it. */
  readonly label: string;
  readonly tree: Element;
  readonly touched: ReadonlySet<string>;
  readonly removed: ReadonlySet<string>;
}

/**
 * The configuration being edited: what was read, and what it has become. Nothing reaches the CIB
 * before it is committed.
 */
export class Workspace extends Configuration {
  private touched: ReadonlySet<string> = new Set();
  private removed: ReadonlySet<string> = new Set();
  private edited = false;
  private takenUp = false;
  private read: Configuration | undefined;
  private readonly checkpoints: Checkpoint[] = [];
  private readonly undone: Checkpoint[] = [];

  /** @param base the CIB as it was read, without status; never changed */
  constructor(readonly base: Element) {
    super(base);
    this.checkpoint('');
  }

  /** @throws CibError if there is no CIB to be had */
  static async open(client: CibClient): Promise<Workspace> {
    // Status is none of our business, and may be much larger than all the rest.
    const { output: cib } = await client.call({ operation: 'query', options: { noChildren: true } });
    const { output: configuration } = await client.call({ operation: 'query', section: 'configuration' });
    if (cib?.name !== 'cib' || !configuration) throw new CibError('ENXIO', 'No CIB!');
    const base = cib.cloneShallow();
    base.append(configuration);
    base.append(new Element('status'));
    return new Workspace(base);
  }

  /** Edits that were made before. */
  static resumed(base: Element, cib: Element, changed: readonly string[]): Workspace {
    const workspace = new Workspace(base);
    workspace.tree = cib;
    workspace.edited = true;
    workspace.takenUp = true;
    workspace.touched = new Set(changed);
    return workspace;
  }

  /** Whether it began with edits that were made before. */
  get isResumed(): boolean {
    return this.takenUp;
  }

  get isChanged(): boolean {
    return this.edited;
  }

  /** Ids of objects that were made or changed. */
  get changed(): ReadonlySet<string> {
    return this.touched;
  }

  /**
   * Change the configuration. If `change` throws, everything is as it was: it works on a copy. That takes
   * a tenth of what an edit does (0.3 of 3 ms with 1000 resources), and there is no change that it could
   * not take back.
   * @param change makes the changes by what it is given; returns ids of objects that it made or changed
   */
  edit(change: (editor: ConfigurationEditor) => Iterable<string>): void {
    const copy = this.tree.cloneShallow();
    for (const child of this.tree.children) copy.append(child.clone());
    const editor = new ConfigurationEditor(copy, new Set(this.touched), new Set(this.removed));
    for (const id of change(editor)) editor.changed.add(id);
    this.tree = copy;
    this.edited = !equal(this.base, copy);
    this.removed = editor.removed;
    this.forget();
    this.touched = new Set([...editor.changed].filter((id) => !this.isAsRead(id)));
  }

  /** Make the edits since the last checkpoint, if there are any, one step for `undo`. */
  checkpoint(label: string): void {
    const { checkpoints, tree, touched, removed } = this;
    const last = checkpoints.at(-1)?.tree;
    if (last && (last === tree || equal(last, tree))) return;
    if (checkpoints.push({ label, tree, touched, removed }) > MAX_UNDO_STEPS + 1) checkpoints.shift();
    this.undone.length = 0;
  }

  /** @returns the label of the step; undefined if there is none */
  undo(): string | undefined {
    return this.checkpoints.length > 1 ? this.step(this.checkpoints, this.undone) : undefined;
  }

  redo(): string | undefined {
    return this.step(this.undone, this.checkpoints);
  }

  private step(from: Checkpoint[], to: Checkpoint[]): string | undefined {
    const moved = from.pop();
    if (!moved) return undefined;
    to.push(moved);
    const { tree, touched, removed } = this.checkpoints.at(-1) as Checkpoint;
    this.tree = tree;
    this.touched = touched;
    this.removed = removed;
    this.edited = !equal(this.base, tree);
    this.forget();
    return moved.label;
  }

  /** An object was written as it had been. */
  private isAsRead(id: string): boolean {
    this.read ??= new Configuration(this.base);
    const [before, now] = [this.read.find(id)?.element, this.find(id)?.element];
    return before !== undefined && now !== undefined && before.parent?.id === now.parent?.id && equal(before, now);
  }

  /** Compares objects by when they came: those that were read in their order, then those made since in theirs. */
  get bySequence(): CompareObjects {
    const places = new Map<string, number>();
    const note = (id: string) => places.has(id) || places.set(id, places.size);
    for (const { id } of objectsOf(this.base)) if (!this.removed.has(id)) note(id);
    for (const id of this.changed) note(id);
    for (const { id } of this.objects) note(id);
    return (a, b) => (places.get(a.id) as number) - (places.get(b.id) as number);
  }
}
