import { useEffect, useState } from 'preact/hooks';
import { quoteWords } from '../../lib/command/quote.js';
import type { Configured } from '../queries/configured.js';
import { useCommands } from './change.js';
import { changedParameters, ParameterFields, useAgent } from './parameters.js';
import { get } from './request.js';

interface Props {
  /** A primitive's ID. */
  readonly resource: string;
  /** The parameters are reloaded when this changes. */
  readonly revision: string | undefined;
}

/** The form for a resource's parameters. */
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
    const changed = changedParameters(new FormData(event.currentTarget as HTMLFormElement), found.parameters);
    if (changed.length > 0) run(quoteWords([noun, 'update', resource, ...changed]));
  };
  return (
    <section>
      <h3>Parameters</h3>
      {/* Not validated, because a required parameter may come from a template or another set. */}
      <form key={JSON.stringify([resource, found.parameters])} noValidate class="fields" onSubmit={submit}>
        <ParameterFields parameters={agent.parameters} values={found.parameters} />
        <button type="submit">Preview changes</button>
      </form>
    </section>
  );
}
