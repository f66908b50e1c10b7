import { ArrowRightLeft, Ban, Eye, EyeOff, Pencil, Pin, PinOff, Play, RotateCw, Square, Trash2 } from 'lucide-preact';
import { useContext } from 'preact/hooks';
import { isFenceAgent } from '../view/agent.js';
import { relocatedParts } from '../view/relocations.js';
import type { ClusterView, ResourceView } from '../view/view.js';
import { Changes, useCommands } from './change.js';
import type { MenuEntry, MenuGroups } from './menu.js';
import { useMay } from './rights.js';
import { linkTo } from './route.js';

/** What the user may do to a resource: first the everyday actions, then its placement, then the rest. */
export function useResourceActions(view: ClusterView, { id, flags, agent, places }: ResourceView): MenuGroups {
  const run = useCommands();
  const propose = useContext(Changes);
  const may = useMay();
  const noun = isFenceAgent(agent) ? 'stonith' : 'resource';
  const moved = relocatedParts(view, id);
  const nodes = view.nodes.map((node) => node.id);
  const serving = places.filter(({ state }) => state === 'started' || state === 'promoted');
  const others = nodes.filter((node) => !serving.some((place) => place.node === node));
  const choices = (names: readonly string[], choose: (node: string) => void): MenuEntry[] =>
    names.map((node) => ({ label: node, run: () => choose(node) }));
  return [
    [
      may('enable', id) &&
        (flags.includes('disabled')
          ? { label: 'Start', icon: Play, run: () => run(`${noun} enable ${id}`) }
          : { label: 'Stop', icon: Square, run: () => run(`${noun} disable ${id}`) }),
      noun === 'resource' &&
        places.length > 0 &&
        may('restart', id) && {
          label: 'Restart',
          icon: RotateCw,
          run: () => propose({ kind: 'operation', name: 'restart', subject: id }),
        },
    ],
    may('move', id)
      ? [
          places.length > 0 && {
            label: 'Move to',
            icon: ArrowRightLeft,
            entries: choices(others, (node) => propose({ kind: 'operation', name: 'move', subject: id, node })),
          },
          {
            label: 'Pin to',
            icon: Pin,
            entries: choices(nodes, (node) => run(`resource move-with-constraint ${id} ${node}`)),
          },
          { label: 'Ban from', icon: Ban, entries: choices(nodes, (node) => run(`resource ban ${id} ${node}`)) },
          moved.length > 0 && {
            label: 'Clear pins and bans',
            icon: PinOff,
            run: () => run(...moved.map((part) => `resource clear ${part}`)),
          },
        ]
      : [],
    [
      may('rename', id) && { label: 'Rename in the editor', icon: Pencil, href: linkTo('configuration', id) },
      may('manage', id) &&
        (flags.includes('unmanaged')
          ? { label: 'Manage', icon: Eye, run: () => run(`resource manage ${id}`) }
          : { label: 'Unmanage', icon: EyeOff, run: () => run(`resource unmanage ${id}`) }),
    ],
    [may('delete', id) && { label: 'Delete', icon: Trash2, isDangerous: true, run: () => run(`${noun} delete ${id}`) }],
  ];
}
