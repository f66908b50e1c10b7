import { nodeError, onEach } from '../../hosts/fanout.js';
import type { Setup } from '../../hosts/setup.js';
import { liveOrStoredCib, MAINTENANCE, readMigrationRecord } from './record.js';
import { memberNames, type Stack, StackTools } from './stack.js';

/** Lines that describe each node's stack and the state of the migration. */
export async function migrationStatus(setup: Setup, stacks: readonly Stack[]): Promise<string[]> {
  const tools = stacks.map((stack) => new StackTools(setup, stack));
  const cib = await liveOrStoredCib(setup, tools);
  if (!cib) return ['No cluster found on this host'];
  const nodes = await onEach(memberNames(cib), async (node) => {
    const runs = await Promise.all(tools.map((each) => each.runsOn(node)));
    return tools.find((_, at) => runs[at])?.stack.name;
  });
  const lines = nodes.map((result) =>
    result.ok ? `${result.node}: ${result.value ?? 'no cluster daemons'}` : nodeError(result.node, result.error),
  );
  if (!readMigrationRecord(cib)) return [...lines, 'No migration is in progress'];
  return [
    ...lines,
    `Resources are unmanaged until the migration completes or ${MAINTENANCE} is disabled`,
    "Resume with 'crm cluster migrate', or revert to Pacemaker with 'crm cluster migrate --back'",
  ];
}
