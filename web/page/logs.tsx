import { useState } from 'preact/hooks';
import type { ResourceLogs } from '../../lib/history/live/resource-logs.js';
import { useQuery } from './query.js';

interface Props {
  readonly resource: string;
  /** The logs are reloaded when this changes. */
  readonly revision: unknown;
}

/** The failed operations with their output, as `crm resource logs` shows them. They are read on request. */
export function Logs({ resource, revision }: Props) {
  const [isOpen, setOpen] = useState(false);
  const found = useQuery<ResourceLogs>(isOpen ? `logs?resource=${encodeURIComponent(resource)}` : undefined, [
    revision,
  ]);
  return (
    <details class="logs" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>Logs</summary>
      {found === undefined && <p class="soft">Reading the logs …</p>}
      {typeof found === 'string' && <p class="problem">{found}</p>}
      {typeof found === 'object' && <LogsText logs={found} />}
    </details>
  );
}

const LogsText = ({ logs: { failures, journals, unavailable } }: { readonly logs: ResourceLogs }) => (
  <>
    {unavailable.map((text) => (
      <p key={text} class="note warning">
        {text}
      </p>
    ))}
    {failures.length === 0 && <p class="soft">No failed operation is on record. The output of others is not kept.</p>}
    {failures.toReversed().map(({ resource, node, operation, time, result, reason, output = [] }) => (
      <div key={`${resource} ${node} ${operation} ${time}`} class="quoted-output">
        <b>
          {operation} of {resource} on {node}: {result}
        </b>{' '}
        {reason} <span class="soft">{new Date(time).toLocaleString()}</span>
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
