/** Stops resources for a restart, in a way that leaves their configuration as it was. */
import { CibError } from '../../../cib/result/error.js';
import { Element, positionOf } from '../../../cib/xml/element.js';
import type { CibClient } from '../../../daemon/clients/cib/client.js';
import { forced } from '../../../daemon/clients/cib/forced.js';
import { RESOURCES_AND_TEMPLATES } from '../../configuration/elements.js';
import { commit } from '../../configuration/workspace/commit.js';
import type { ConfigurationEditor } from '../../configuration/workspace/configuration.js';
import { freeId, holderOf } from '../../configuration/workspace/meta.js';
import { Workspace } from '../../configuration/workspace/workspace.js';

const TARGET_ROLE = 'target-role';

/** A member's own role overrides that of its container. It can also come from a template or a shared set. */
const mayHaveOwnRole = (resource: Element): boolean =>
  resource.has('template') ||
  resource
    .elements('meta_attributes')
    .some((set) => set.some((part) => part.has('id-ref') || part.get('name') === TARGET_ROLE));

/** `target-role=Stopped` in sets of its own, which take precedence over those that the resources have. */
export class Hold {
  /** Ids of the pairs that it has added. */
  private readonly pairs = new Set<string>();
  private applying: Promise<unknown> | undefined;
  private releasing: Promise<void> | undefined;

  constructor(
    private readonly client: CibClient,
    private readonly ids: readonly string[],
  ) {}

  /** Stop the resources, with all their members, by one change. */
  async apply(): Promise<void> {
    this.applying = this.change(this.client, (editor) => {
      const resources = this.ids.flatMap((id) => editor.findResource(id)?.element ?? []).map(holderOf);
      const members = resources
        .flatMap((resource) => [...resource.walk()])
        .filter((part) => RESOURCES_AND_TEMPLATES.has(part.name) && mayHaveOwnRole(part));
      for (const resource of new Set([...resources, ...members])) this.addSet(editor, resource);
    });
    await this.applying;
  }

  /** Remove what `apply` has added, even without quorum. Further calls wait for the first. */
  release(): Promise<void> {
    this.releasing ??= this.removeSets();
    return this.releasing;
  }

  private addSet(editor: ConfigurationEditor, resource: Element): void {
    const set = new Element('meta_attributes', { id: freeId(`${resource.id}-restart`, editor.ids) });
    const others = resource.elements('meta_attributes');
    // Of sets with equal scores the last one counts. A score would need more rights than target-role does.
    if (others.some((other) => other.has('score') || other.has('id-ref'))) set.set('score', 'INFINITY');
    const id = freeId(`${set.id}-${TARGET_ROLE}`, editor.ids);
    set.append(new Element('nvpair', { id, name: TARGET_ROLE, value: 'Stopped' }));
    const last = others.at(-1);
    editor.insert(resource, set, last ? positionOf(last) + 1 : 0);
    this.pairs.add(id);
  }

  private async removeSets(): Promise<void> {
    // A write that failed may have taken effect all the same.
    await this.applying?.catch(() => undefined);
    const remove = (withSets: boolean): Promise<void> =>
      this.change(forced(this.client), (editor) => {
        for (const pair of [...editor.cib.walk()].filter(({ id = '' }) => this.pairs.has(id))) {
          // Another command may have put a setting into the set meanwhile.
          editor.detach(withSets && pair.parent?.children.length === 1 ? pair.parent : pair);
        }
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
    const workspace = await Workspace.open(client);
    workspace.editInPlace((editor) => {
      edit(editor);
      return [];
    });
    await commit(client, workspace);
  }
}
