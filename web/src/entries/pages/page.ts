// What every page of the site does: starts its navigation, opens the link in the address, and writes the present link into it.
import '../element/dlq-lab.ts';
import type { DlqLab } from '../element/dlq-lab.ts';
import type { Addresses } from '../../site/registry.ts';
import { stopWindow } from '../../site/stop-window.ts';
import { ignoreDoublePresses } from '../../ui/shell/double-press.ts';
import { isPushedFragment, pushFragment, writeFragment } from '../element/fragment.ts';
import { type RenderContent, startNavigation } from './navigation.ts';

/** The lab whose present moment the address names. */
const addressed = () => document.querySelector<DlqLab>('dlq-lab[addressed]');

/** Opens what the address names, and follows what is chosen; `addresses` tells where the other pages are. */
export function begin(addresses: Addresses, renderContent?: RenderContent): void {
  ignoreDoublePresses(window);
  startNavigation(addresses, renderContent);
  takeSolved();
  open(location);
  // The event's own address: the present moment's may have been written over it since.
  window.addEventListener('hashchange', ({ newURL }) => open(new URL(newURL)));
  if (addressed()) Object.assign(stopWindow, { onNavigate: pushFragment, isRevisit: isPushedFragment });
  addressed()?.addEventListener('dlq-lab-link', (event) => {
    const { link } = (event as CustomEvent<{ link: string }>).detail;
    writeFragment(link);
  });
}

/** An address that is opened or pasted is gone to. */
function open({ hash }: { hash: string }): void {
  const lab = addressed();
  if (lab) lab.start = hash.slice(1);
}

/** Gives the lab the codes in `?solved=`, as the frame does. They leave the address, so that Share does not pass them on. */
function takeSolved(): void {
  const lab = addressed();
  const address = new URL(location.href);
  if (!lab || !address.searchParams.has('solved')) return;
  lab.solved = address.searchParams.getAll('solved').join('\n').replaceAll(',', '\n');
  address.searchParams.delete('solved');
  history.replaceState(null, '', address);
}
