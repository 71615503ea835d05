//! Breaks text into lines. Chinese has no spaces between words, and its characters take two cells of a terminal.

use console::measure_text_width;

/// Characters that must not start a line.
const CLOSING: &str = "，。；：！？、）》」”’…)]";

/// Characters that must not end a line.
const OPENING: &str = "（《「“‘([";

/// Wraps text to at most `width` terminal cells. Keeps existing line breaks, and never splits a word of Latin letters.
pub fn wrap(text: &str, width: usize) -> String {
    let lines = text.lines().map(|line| wrap_line(line, width));
    lines.collect::<Vec<_>>().join("\n")
}

/// Returns the display width of a text in terminal cells.
pub fn cells(text: &str) -> usize {
    measure_text_width(text)
}

fn wrap_line(line: &str, width: usize) -> String {
    let (mut out, mut taken) = (String::new(), 0);
    for piece in pieces(line) {
        if taken > 0 && taken + cells(piece.trim_end()) > width {
            out.truncate(out.trim_end().len());
            out.push('\n');
            taken = 0;
        }
        out.push_str(piece);
        taken += cells(piece);
    }
    out
}

/// Splits a line at its break opportunities. Each piece keeps its trailing spaces.
fn pieces(line: &str) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut start = 0;
    let mut letters = line.char_indices().peekable();
    while let Some((_, letter)) = letters.next() {
        let Some(&(at, next)) = letters.peek() else { break };
        let is_between_words = letter == ' ' && next != ' ';
        let touches_chinese = next != ' ' && letter != ' ' && (is_wide(letter) || is_wide(next));
        if is_between_words || touches_chinese && !CLOSING.contains(next) && !OPENING.contains(letter) {
            pieces.push(&line[start..at]);
            start = at;
        }
    }
    pieces.push(&line[start..]);
    pieces
}

fn is_wide(letter: char) -> bool {
    cells(letter.encode_utf8(&mut [0; 4])) == 2
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_is_broken_between_characters_but_not_before_punctuation() {
        assert_eq!(wrap("安装集群，然后检查", 10), "安装集群，\n然后检查");
        assert_eq!(wrap("安装集群，然后检查", 9), "安装集\n群，然后\n检查");
        assert_eq!(wrap("见（说明）。", 5), "见\n（说\n明）。");
    }

    #[test]
    fn words_of_latin_letters_stay_whole() {
        assert_eq!(wrap("执行 kk create cluster 安装", 13), "执行 kk\ncreate\ncluster 安装");
        assert_eq!(wrap("https://example.com/long", 5), "https://example.com/long");
        assert_eq!(wrap("一\n\n二", 80), "一\n\n二");
    }
}
