/** Stops resources for a while, in a way that leaves their configuration as it was. */
import { CibError } from '../../../cib/result/error.js';
import { Element, positionOf } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { forced } from '../../../daemon/clients/cib/forced.js';
import { beforeSignal } from '../../../daemon/host/before-signal.js';
import { RESOURCES_AND_TEMPLATES } from '../elements.js';
import { withStatus } from '../impact/edits.js';
import { commit } from '../workspace/commit.js';
import type { ConfigurationEditor } from '../workspace/configuration.js';
import { freeId, holderOf } from '../workspace/meta.js';
import { Workspace } from '../workspace/workspace.js';
import type { Waiter } from './wait.js';

const TARGET_ROLE = 'target-role';

/** A member's own role overrides that of its container. It can also come from a template or a shared set. */
const mayHaveOwnRole = (resource: Element): boolean =>
  resource.has('template') ||
  resource
    .elements('meta_attributes')
    .some((set) => set.some((part) => part.has('id-ref') || part.get('name') === TARGET_ROLE));

/** Stop resources with all their members. @returns the ids of the new pairs */
function addSets(editor: ConfigurationEditor, ids: readonly string[], purpose: string): string[] {
  const resources = ids.flatMap((id) => editor.findResource(id)?.element ?? []).map(holderOf);
  const members = resources
    .flatMap((resource) => [...resource.walk()])
    .filter((part) => RESOURCES_AND_TEMPLATES.has(part.name) && mayHaveOwnRole(part));
  return [...new Set([...resources, ...members])].map((resource) => {
    const set = new Element('meta_attributes', { id: freeId(`${resource.id}-${purpose}`, editor.ids) });
    const others = resource.elements('meta_attributes');
    // Of sets with equal scores the last one counts. A score would need more rights than target-role does.
    if (others.some((other) => other.has('score') || other.has('id-ref'))) set.set('score', 'INFINITY');
    const id = freeId(`${set.id}-${TARGET_ROLE}`, editor.ids);
    set.append(new Element('nvpair', { id, name: TARGET_ROLE, value: 'Stopped' }));
    const last = others.at(-1);
    editor.insert(resource, set, last ? positionOf(last) + 1 : 0);
    return id;
  });
}

function edited(workspace: Workspace, edit: (editor: ConfigurationEditor) => void): Workspace {
  workspace.editInPlace((editor) => {
    edit(editor);
    return [];
  });
  return workspace;
}

/** A CIB as it would be while resources are held. It shares the status. */
export function heldCopy(cib: Element, ids: readonly string[]): Element {
  const workspace = new Workspace(withStatus(cib, new Element('status')).clone());
  return withStatus(edited(workspace, (editor) => addSets(editor, ids, 'hold')).cib, cib.child('status'));
}

/** `target-role=Stopped` in sets of its own, which take precedence over those that the resources have. */
export class Hold {
  private readonly resources: string[] = [];
  /** Ids of the pairs that it has added. */
  private readonly pairs = new Set<string>();
  private applying: Promise<unknown> | undefined;
  private releasing: Promise<void> | undefined;
  private stopListening: (() => void) | undefined;

  /** @param purpose goes into the ids of the sets */
  constructor(
    private readonly client: CibClient,
    private readonly purpose: string,
  ) {}

  get isReleased(): boolean {
    return this.releasing !== undefined;
  }

  /** Stop resources by one change. A signal that ends the process releases them first. */
  async apply(ids: readonly string[]): Promise<void> {
    if (this.isReleased) throw new CibError('ECANCELED');
    this.stopListening ??= beforeSignal(() => this.release());
    this.resources.push(...ids);
    this.applying = this.change(this.client, (editor) => {
      for (const id of addSets(editor, ids, this.purpose)) this.pairs.add(id);
    });
    await this.applying;
  }

  /**
   * Remove what `apply` has added, even without quorum. Further calls wait for the first.
   * @throws CibError that names what is left
   */
  release(): Promise<void> {
    this.releasing ??= this.removeSets()
      .catch((error: unknown) => {
        if (!(error instanceof CibError)) throw error;
        const advice = `run \`crm resource start ${this.resources.join(' ')}\``;
        throw new CibError(
          error.code,
          `could not let ${this.resources.join(', ')} start again (${error.message}): ${advice}`,
        );
      })
      .finally(this.stopListening);
    return this.releasing;
  }

  /** A CIB as `release` would leave it. */
  without(cib: Element): Element {
    if (this.pairs.size === 0) return cib;
    const copy = cib.clone();
    for (const element of this.addedTo(copy, true)) element.remove();
    return copy;
  }

  private addedTo(cib: Element, withSets: boolean): Element[] {
    const pairs = [...cib.walk()].filter(({ id = '' }) => this.pairs.has(id));
    // Another command may have put a setting into the set meanwhile.
    return pairs.map((pair) => (withSets && pair.parent?.children.length === 1 ? pair.parent : pair));
  }

  private async removeSets(): Promise<void> {
    // A write that failed may have taken effect all the same.
    await this.applying?.catch(() => undefined);
    const remove = (withSets: boolean): Promise<void> =>
      this.change(forced(this.client), (editor) => {
        for (const element of this.addedTo(editor.cib, withSets)) editor.detach(element);
      });
    try {
      if (this.pairs.size > 0) await remove(true);
    } catch (error) {
      // An ACL that allows only target-role lets a user create the set around it, but not delete that.
      if (!(error instanceof CibError) || error.code !== 'EACCES') throw error;
      await remove(false);
    }
  }

  private async change(client: CibClient, edit: (editor: ConfigurationEditor) => void): Promise<void> {
    await commit(client, edited(await Workspace.open(client), edit));
  }
}

/** Run something with a hold that is released however it ends. */
export async function withHold<T>(
  client: CibClient,
  purpose: string,
  { onInterrupt }: Pick<Waiter, 'onInterrupt'>,
  act: (hold: Hold) => Promise<T>,
): Promise<T> {
  const hold = new Hold(client, purpose);
  onInterrupt?.(() => hold.release());
  try {
    return await act(hold);
  } finally {
    await hold.release();
  }
}
