# Completion of rpcnet for bash. Load it with: eval "$(rpcnet completion bash)"
_rpcnet() {
	local candidate
	COMPREPLY=()
	while IFS= read -r candidate; do
		case $candidate in
			:files) compopt -o default 2>/dev/null; return ;;
			*.) compopt -o nospace 2>/dev/null ;;
		esac
		COMPREPLY+=("$candidate")
	done < <("${1/#\~\//$HOME/}" __complete "${COMP_LINE:0:COMP_POINT}" 2>/dev/null </dev/null)
}
complete -F _rpcnet rpcnet
