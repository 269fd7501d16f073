// The address that opens a link.

export const inThisPage = (link: string): string => `${location.href.split('#')[0]}#${link}`;

let resolve = inThisPage;

/** Empty where no page opens the link. */
export const address = (link: string): string => resolve(link);

/** In a host page, a link has another address than on the lab's own pages. */
export function resolveAddressesWith(other: typeof address): void {
  resolve = other;
}
