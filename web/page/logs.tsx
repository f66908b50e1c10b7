import { ScrollText } from 'lucide-preact';
import type { ResourceLogs } from '../../lib/history/live/resource-logs.js';
import { Empty } from './card.js';
import { useQuery } from './query.js';

interface Props {
  readonly resource: string;
  /** The logs are reloaded when this changes. */
  readonly revision: unknown;
}

/** The failed operations with their output, as `crm resource logs` shows them. */
export function Logs({ resource, revision }: Props) {
  const found = useQuery<ResourceLogs>(`logs?resource=${encodeURIComponent(resource)}`, [revision]);
  return (
    <div class="logs">
      {found === undefined && <p class="soft">Reading the logs …</p>}
      {typeof found === 'string' && <p class="problem">{found}</p>}
      {typeof found === 'object' && <LogsText logs={found} />}
    </div>
  );
}

const LogsText = ({ logs: { failures, journals, unavailable } }: { readonly logs: ResourceLogs }) => (
  <>
    {unavailable.map((text) => (
      <p key={text} class="note warning">
        {text}
      </p>
    ))}
    {failures.length === 0 && (
      <Empty icon={ScrollText} title="No failed operation is on record">
        <p>The output of other operations is not kept.</p>
      </Empty>
    )}
    {failures.toReversed().map(({ resource, node, operation, time, result, reason, output = [] }) => (
      <div key={`${resource} ${node} ${operation} ${time}`} class="quoted-output">
        <b>
          {operation} of {resource} on {node}: {result}
        </b>
        {reason && ` (${reason})`} <span class="soft">{new Date(time).toLocaleString()}</span>
        {output.length > 0 && <pre>{output.join('\n')}</pre>}
      </div>
    ))}
    {journals.map(({ node, command }) => (
      <p key={`${node} ${command}`} class="soft">
        Journal on {node}: <code>{command}</code>
      </p>
    ))}
  </>
);
