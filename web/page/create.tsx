import { useState } from 'preact/hooks';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import { isFenceAgent } from '../view/agent.js';
import type { ClusterView } from '../view/view.js';
import { useCommands } from './change.js';
import { Panel } from './panel.js';
import { changedParameters, ParameterFields, useAgent } from './parameters.js';
import { useQuery } from './query.js';
import { useMay } from './rights.js';
import { openEditor } from './text-link.js';

/** As in pcs, a type stands for its agent in any case of letters. */
const agentsNamed = (text: string, names: readonly string[]): string[] =>
  names.includes(text) ? [text] : names.filter((name) => name.toLowerCase().endsWith(`:${text.toLowerCase()}`));

/** The form for a new resource or fence device. */
export function CreatePanel({ view, isDevice }: { readonly view: ClusterView; readonly isDevice: boolean }) {
  const run = useCommands();
  const installed = useQuery<string[]>('agents', []);
  const names = Array.isArray(installed) ? installed.filter((each) => !isDevice || isFenceAgent(each)) : [];
  const [typed, setTyped] = useState('');
  const may = useMay();
  const matches = agentsNamed(typed.trim(), names);
  const [only] = matches.length === 1 ? matches : [];
  const name = only ?? (isDevice && !isFenceAgent(typed.trim()) ? `stonith:${typed.trim()}` : typed.trim());
  const agent = useAgent(only ?? '');
  const isFencing = isFenceAgent(name);
  // pcs cannot create a resource from a template.
  const templates = isDevice ? [] : (view.summary[0]?.templates ?? []).map((id) => `@${id}`);
  const isTemplate = templates.includes(name);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget as HTMLFormElement);
    if (isTemplate) openEditor(`primitive ${form.get('id')} ${name} `);
    else run(...commandsFor(form, name).map(shellLine));
  };
  const groups = view.resources
    .filter(({ id, takesMembers }) => takesMembers && (may('create') || may('add-member', id)))
    .map(({ id }) => id);
  return (
    <Panel
      title={isDevice ? 'New fence device' : 'New resource'}
      subtitle="You can review the impact before the resource is created."
    >
      <form class="fields" onSubmit={submit}>
        <label>
          Agent
          <input
            list="agents"
            required
            value={typed}
            onInput={(event) => setTyped(event.currentTarget.value)}
            placeholder={isDevice ? 'fence_ipmilan' : 'IPaddr2, or ocf:heartbeat:IPaddr2'}
            spellcheck={false}
          />
          <datalist id="agents">
            {[...templates, ...names].map((each) => (
              <option key={each} value={each} />
            ))}
          </datalist>
        </label>
        {matches.length > 1 && <p class="soft">Several agents have this name: {matches.join(', ')}.</p>}
        <label>
          Name
          <input name="id" required pattern="[A-Za-z_][\w.\-]*" autocomplete="off" spellcheck={false} />
        </label>
        {typeof agent === 'string' && <p class="problem">{agent}</p>}
        {typeof agent === 'object' && (
          <>
            <p class="soft">{name === typed ? agent.short : `${name}: ${agent.short}`}</p>
            <ParameterFields parameters={agent.parameters} values={{}} />
          </>
        )}
        {!isFencing && !isTemplate && (
          <PlacementField groups={groups} canPromote={typeof agent === 'object' && agent.promotable} />
        )}
        <button type="submit" class="primary" disabled={!may('create') && (isFencing || groups.length === 0)}>
          {isTemplate ? 'Continue in the editor' : 'Preview changes'}
        </button>
      </form>
    </Panel>
  );
}

interface PlacementProps {
  readonly groups: readonly string[];
  readonly canPromote: boolean;
}

function PlacementField({ groups, canPromote }: PlacementProps) {
  const [place, setPlace] = useState('');
  const mayCreate = useMay()('create');
  return (
    <>
      <label>
        Runs
        <select name="place" onChange={(event) => setPlace(event.currentTarget.value)}>
          {mayCreate && (
            <>
              <option value="">on one node (primitive)</option>
              <option value={WITH_ADDRESS}>on one node, with an IP address (new group)</option>
              <option value="clone">on every node (clone)</option>
              {canPromote && <option value="promotable">on every node (promotable clone)</option>}
            </>
          )}
          {groups.map((group) => (
            <option key={group} value={`group ${group}`}>
              in group {group}, as the last member
            </option>
          ))}
        </select>
      </label>
      {place === WITH_ADDRESS && (
        <label>
          IP address
          <span class="soft">It starts first, and moves with the service. The prefix length is optional.</span>
          <input
            name="address"
            required
            onInput={({ currentTarget: field }) =>
              field.setCustomValidity(
                isAddress(field.value) ? '' : 'Enter an address such as 192.0.2.10 or 192.0.2.10/24.',
              )
            }
            placeholder="192.0.2.10/24"
            autocomplete="off"
          />
        </label>
      )}
    </>
  );
}

function isAddress(text: string): boolean {
  const [, ip = '', prefix = '0'] = /^([\da-f.:]+)(?:\/(\d+))?$/i.exec(text.trim()) ?? [];
  if (ip.includes(':')) return URL.canParse(`http://[${ip}]`) && Number(prefix) <= 128;
  return /^\d+(?:\.\d+){3}$/.test(ip) && ip.split('.').every((part) => Number(part) <= 255) && Number(prefix) <= 32;
}

const WITH_ADDRESS = 'address';
const ADDRESS_AGENT = 'ocf:heartbeat:IPaddr2';

/** The arguments of each pcs command. */
function commandsFor(form: FormData, agent: string): string[][] {
  const id = String(form.get('id'));
  const place = String(form.get('place') ?? '');
  const parameters = changedParameters(form, {}).map((pair) => pair.join('='));
  if (isFenceAgent(agent)) return [['stonith', 'create', id, agent.slice('stonith:'.length), ...parameters]];
  const create = ['resource', 'create', id, agent, ...parameters];
  if (place !== WITH_ADDRESS) return [[...create, ...wordsFor(place)]];
  const [ip, prefix] = String(form.get('address')).trim().split('/');
  const address = [`ip=${ip}`, ...(prefix === undefined ? [] : [`cidr_netmask=${prefix}`])];
  const group = wordsFor(`group ${id}-group`);
  return [
    ['resource', 'create', `${id}-ip`, ADDRESS_AGENT, ...address, ...group],
    [...create, ...group],
  ];
}

const wordsFor = (place: string): string[] =>
  place.startsWith('group ') ? [...place.split(' '), '--future'] : place === '' ? [] : [place];
