import { CirclePause, CirclePlay, Power, Wrench, Zap } from 'lucide-preact';
import { useContext } from 'preact/hooks';
import type { NodeView } from '../view/view.js';
import { Changes, useCommands } from './change.js';
import type { MenuGroups } from './menu.js';
import { useMay } from './rights.js';
import { NodeControl } from './stop.js';

/** What the user may do to a node: first the everyday actions, then the disruptive ones. */
export function useNodeActions({ id, kind, state, standby, maintenance, isFencedOff }: NodeView): MenuGroups {
  const run = useCommands();
  const propose = useContext(Changes);
  const stop = useContext(NodeControl);
  const may = useMay();
  const isUp = kind === 'cluster' && state !== 'offline' && state !== 'unclean';
  return [
    [
      may('standby', id) &&
        (standby
          ? { label: 'End standby', icon: CirclePlay, run: () => run(`node unstandby ${id}`) }
          : { label: 'Standby', icon: CirclePause, run: () => run(`node standby ${id}`) }),
      may('maintenance', id) &&
        (maintenance
          ? { label: 'End maintenance', icon: Wrench, run: () => run(`node unmaintenance ${id}`) }
          : { label: 'Maintenance', icon: Wrench, run: () => run(`node maintenance ${id}`) }),
    ],
    [
      isUp &&
        stop !== undefined &&
        may('stop-cluster') && { label: 'Stop the cluster here', icon: Power, isDangerous: true, run: () => stop(id) },
      may('fence', id) && {
        label: 'Fence',
        icon: Zap,
        isDangerous: true,
        run: () => propose({ kind: 'operation', name: 'fence', subject: id, isOff: isFencedOff }),
      },
    ],
  ];
}
