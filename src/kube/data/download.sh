# kk_download KUBECTL…: runs a kubectl exec that ends with kk_linger, and ends its input once all output has arrived. A pod that exits
# earlier has its connection closed, and what a slow reader has not yet received is lost.
# shellcheck disable=SC2094 # The file is a FIFO.
kk_download() {
  kk_directory=$(mktemp -d) && mkfifo "$kk_directory/input" || return
  {
    env "$@" <"$kk_directory/input" 2>&1 >&4 4>&- | {
      exec 5>"$kk_directory/input" 4>&-
      rm -r "$kk_directory"
      while IFS= read -r kk_line || [ -n "$kk_line" ]; do
        printf '%s\n' "$kk_line" >&2
        [ "$kk_line" != 'kk-end 0' ] || exec 5>&-
      done
    }
  } 4>&1
}
