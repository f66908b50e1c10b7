import { useEffect, useState } from 'preact/hooks';
import { quoteWords } from '../../lib/command/quote.js';
import type { ClusterView } from '../view/view.js';
import { useCommands } from './change.js';
import { Panel } from './panel.js';
import { changedParameters, ParameterFields, useAgent } from './parameters.js';
import { get } from './request.js';

/** The form for a new resource or fence device. */
export function CreatePanel({ view }: { readonly view: ClusterView }) {
  const run = useCommands();
  const [names, setNames] = useState<readonly string[]>([]);
  const [name, setName] = useState('');
  useEffect(() => {
    get<string[]>('agents').then(setNames, () => {});
  }, []);
  const agent = useAgent(names.includes(name) ? name : '');
  const isFencing = name.startsWith('stonith:');
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    const [id, place] = [String(form.get('id')), String(form.get('place') ?? '')];
    const type = isFencing ? name.slice('stonith:'.length) : name;
    const words = [
      isFencing ? 'stonith' : 'resource',
      'create',
      id,
      type,
      ...changedParameters(form, {}),
      ...wordsFor(place),
    ];
    run(quoteWords(words));
  };
  const groups = view.resources.filter(({ takesMembers }) => takesMembers).map(({ id }) => id);
  return (
    <Panel title="New resource" subtitle="You can review the impact before the resource is created.">
      <form class="fields" onSubmit={submit}>
        <label>
          Agent
          <input
            list="agents"
            required
            value={name}
            onInput={(event) => setName(event.currentTarget.value)}
            placeholder="ocf:heartbeat:IPaddr2"
            spellcheck={false}
          />
          <datalist id="agents">
            {names.map((each) => (
              <option key={each} value={each} />
            ))}
          </datalist>
        </label>
        <label>
          Name
          <input name="id" required pattern="[A-Za-z_][\w.\-]*" autocomplete="off" spellcheck={false} />
        </label>
        {typeof agent === 'string' && <p class="problem">{agent}</p>}
        {typeof agent === 'object' && (
          <>
            <p class="soft">{agent.short}</p>
            <ParameterFields parameters={agent.parameters} values={{}} />
          </>
        )}
        {!isFencing && <PlacementField groups={groups} canPromote={typeof agent === 'object' && agent.promotable} />}
        <button type="submit" class="primary">
          Preview changes
        </button>
      </form>
    </Panel>
  );
}

interface PlacementProps {
  readonly groups: readonly string[];
  readonly canPromote: boolean;
}

const PlacementField = ({ groups, canPromote }: PlacementProps) => (
  <label>
    Runs
    <select name="place">
      <option value="">on one node (primitive)</option>
      <option value="clone">on every node (clone)</option>
      {canPromote && <option value="promotable">on every node (promotable clone)</option>}
      {groups.map((group) => (
        <option key={group} value={`group ${group}`}>
          in group {group}, as the last member
        </option>
      ))}
    </select>
  </label>
);

const wordsFor = (place: string): string[] =>
  place.startsWith('group ') ? [...place.split(' '), '--future'] : place === '' ? [] : [place];
