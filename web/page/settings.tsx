import { useEffect, useState } from 'preact/hooks';
import { quoteWords } from '../../lib/command/quote.js';
import type { Configured } from '../look/configured.js';
import { useCommands } from './change.js';
import { changedIn, ParameterFields, useAgent } from './parameters.js';
import { get } from './request.js';

interface Props {
  /** Of a primitive. */
  readonly resource: string;
  /** Read anew when the configuration changes. */
  readonly revision: string | undefined;
}

/** The parameters of a resource, to be looked at and changed. */
export function Settings({ resource, revision }: Props) {
  const run = useCommands();
  const [found, setFound] = useState<Configured>();
  useEffect(() => {
    get<Configured>(`configured?id=${encodeURIComponent(resource)}`).then(setFound, () => setFound(undefined));
  }, [resource, revision]);
  const agent = useAgent(found?.agent ?? '');
  if (!found || agent === undefined) return null;
  if (typeof agent === 'string') return <p class="problem">{agent}</p>;
  const noun = agent.name.startsWith('stonith:') ? 'stonith' : 'resource';
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const changed = changedIn(new FormData(event.currentTarget as HTMLFormElement), found.parameters);
    if (changed.length > 0) run(quoteWords([noun, 'update', resource, ...changed]));
  };
  return (
    <section>
      <h3>Parameters</h3>
      <form key={`${resource} ${revision}`} class="fields" onSubmit={submit}>
        <ParameterFields parameters={agent.parameters} values={found.parameters} />
        <button type="submit">Preview changes</button>
      </form>
    </section>
  );
}
