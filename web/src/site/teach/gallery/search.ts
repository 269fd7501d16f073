// Finds texts by the words of a query, which may be a whole heading in Thai or English.
import { withoutJoiners } from '../../../ui/text/joiners.ts';

export interface Found<Item> {
  items: Item[];
  /** False if no item has every word, so that these only come closest. */
  isExact: boolean;
}

const plain = (text: string): string =>
  withoutJoiners(text)
    .toLowerCase()
    .replace(/[-_’']/g, ' ');

/** Thai has no spaces between its words. */
function wordsOf(query: string): string[] {
  if (!Intl.Segmenter) return plain(query).split(/\s+/).filter(Boolean);
  return [...new Intl.Segmenter('th', { granularity: 'word' }).segment(plain(query))].flatMap((it) => (it.isWordLike ? it.segment : []));
}

/** An English word must begin a word of the text, so that "ack" is not in "backlog". A plural finds its singular. */
function matcher(word: string): (text: string) => boolean {
  if (!/^\w+$/.test(word)) return (text) => text.includes(word);
  const pattern = new RegExp(`\\b${word.replace(/(?<=\w{3})s$/, '')}`);
  return (text) => pattern.test(text);
}

/** The items that have most of the query's words. A rare word counts for more than a common one. */
export function search<Item>(items: Item[], textOf: (item: Item) => string, query: string): Found<Item> {
  const words = wordsOf(query);
  if (words.length === 0) return { items, isExact: true };
  const texts = items.map((item) => plain(textOf(item)));
  const hits = words.map((word) => texts.map(matcher(word)));
  const weights = hits.map((row) => Math.log(1 + items.length / row.filter(Boolean).length));
  const scores = texts.map((_, index) => hits.reduce((sum, row, word) => sum + (row[index] ? (weights[word] ?? 0) : 0), 0));
  const best = Math.max(...scores);
  const first = scores.indexOf(best);
  return { items: best > 0 ? items.filter((_, index) => scores[index] === best) : [], isExact: hits.every((row) => row[first]) };
}
