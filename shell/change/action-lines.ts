import { withoutInstance } from '../../cib/cluster/find.js';
import { type GroupIndex, wholeGroup } from '../../cib/view/view.js';
import { GROUPS, type Impact, isLongPlan } from '../../lib/editing/impact.js';
import { type ActionResult, actionText } from '../../lib/outcome/outcome.js';

/** Prints actions as they end, except successful monitors. In a long plan, the same action on a whole group takes one line. */
export class ActionLines {
  private groups: GroupIndex = new Map();
  /** By group, node and action. */
  private readonly pending = new Map<string, readonly ActionResult[]>();

  constructor(private readonly print: (line: string) => void) {}

  foldFor(impact: Impact | undefined): void {
    const planned = new Set(impact?.effects.map(({ subject }) => withoutInstance(subject)));
    this.groups = new Map(
      [...((impact && isLongPlan(impact) && impact[GROUPS]) || [])].filter(
        ([, { members }]) => members.length > 1 && members.every((id) => planned.has(id)),
      ),
    );
  }

  add(result: ActionResult): void {
    const { resource, node, action, failed } = result;
    if (action === 'monitor' && !failed) return;
    const group = this.groups.get(resource);
    if (failed) this.flush();
    if (failed || !group || !['start', 'stop'].includes(action)) {
      this.print(actionText(result));
      return;
    }
    const key = `${group.id} ${node} ${action}`;
    // An unfinished start must not be printed after the stop that follows it, or the reverse.
    this.flush([`${group.id} ${node} ${action === 'start' ? 'stop' : 'start'}`]);
    const results = [...(this.pending.get(key) ?? []), result];
    this.pending.set(key, results);
    if (
      !wholeGroup(
        this.groups,
        results.map((each) => each.resource),
      )
    )
      return;
    this.pending.delete(key);
    const took = results.reduce((sum, each) => sum + each.took, 0);
    this.print(actionText({ ...result, resource: `group ${group.id}`, took }));
  }

  /** Prints the actions of the groups that have not finished. */
  flush(keys: readonly string[] = [...this.pending.keys()]): void {
    for (const key of keys) {
      for (const result of this.pending.get(key) ?? []) this.print(actionText(result));
      this.pending.delete(key);
    }
  }
}
